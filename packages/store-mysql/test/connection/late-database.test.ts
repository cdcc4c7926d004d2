import { exerciseLateDatabase } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseLateDatabase(databaseTests({ waitForDatabaseMs: 600_000 }), 3306);
