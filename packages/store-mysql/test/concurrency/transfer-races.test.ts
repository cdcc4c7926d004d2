import { exerciseReplacing } from '@holdfast/store-tests/suites';
import { rigTests } from '../harness/test-database.js';

exerciseReplacing(rigTests({ sweepMs: 60_000 }), /ready force index \(primary\).*for update/s);
