import { exerciseRetention } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

exerciseRetention(databaseTests());
