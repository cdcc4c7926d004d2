import { exerciseLimitedClaims } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseLimitedClaims(databaseTests(), { notifies: false, port: 3306 });
