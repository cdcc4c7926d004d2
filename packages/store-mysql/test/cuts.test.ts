import { exerciseCuts } from '@holdfast/store-trials/suites';
import { rigTests } from './test-database.js';

exerciseCuts(rigTests(), 3306);
