import { exerciseCuts } from '@holdfast/store-tests/suites';
import { rigTests } from '../harness/test-database.js';

// The suite runs without a session, which would turn prepared statements off.
exerciseCuts(rigTests({ prepare: true }), 5432);
