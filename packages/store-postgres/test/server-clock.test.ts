import { exerciseServerClock } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseServerClock(databaseTests());
