import { exercisePools } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exercisePools(databaseTests(), 3306);
