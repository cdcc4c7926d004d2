import { exerciseLedger } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseLedger(databaseTests());
