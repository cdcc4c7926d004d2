import { exerciseCuts } from '@holdfast/store-tests/suites';
import { rigTests } from '../harness/test-database.js';

// The trial keeps no session, without which statements would not be prepared as they usually are.
exerciseCuts(rigTests({ prepare: true }), 5432);
