import { exerciseFollowers } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseFollowers(databaseTests());
