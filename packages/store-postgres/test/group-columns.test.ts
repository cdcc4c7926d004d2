import { exerciseGroupColumns } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseGroupColumns(databaseTests());
