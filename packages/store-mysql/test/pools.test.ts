import { exercisePools } from '@holdfast/store-trials/suites';
import { rigTests } from './test-database.js';

exercisePools(rigTests(), 3306);
