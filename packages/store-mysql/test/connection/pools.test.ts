import { exercisePools } from '@holdfast/store-tests/suites';
import { rigTests } from '../harness/test-database.js';

exercisePools(rigTests(), 3306);
