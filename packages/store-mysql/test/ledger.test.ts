import { exerciseFolding } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseFolding(databaseTests());
