import { exerciseCuts } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseCuts(databaseTests(), 3306);
