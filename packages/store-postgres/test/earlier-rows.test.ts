import { exerciseEarlierRows } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseEarlierRows(databaseTests());
