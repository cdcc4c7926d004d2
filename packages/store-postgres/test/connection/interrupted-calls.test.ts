import { exerciseCuts } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

// The suite runs without a session, which would turn prepared statements off.
exerciseCuts(databaseTests({ prepare: true }), 5432);
