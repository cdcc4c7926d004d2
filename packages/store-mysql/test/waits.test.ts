import { exerciseWaits } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseWaits(databaseTests());
