import { exerciseLimitedClaims } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseLimitedClaims(databaseTests(), { notifies: true, port: 5432 });
