import { exerciseNestModule } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseNestModule(databaseTests(), 5432);
