import { exerciseCuts } from '@holdfast/store-tests/suites';
import { rigTests } from '../harness/test-database.js';

exerciseCuts(rigTests(), 3306);
