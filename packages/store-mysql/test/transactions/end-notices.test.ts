import { exerciseEndNotices } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseEndNotices(databaseTests());
