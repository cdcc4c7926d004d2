import { exerciseReads } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseReads(databaseTests(), 5432);
