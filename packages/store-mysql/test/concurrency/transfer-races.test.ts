import { exerciseReplacing } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';

exerciseReplacing(databaseTests({ sweepMs: 60_000 }), /ready force index \(primary\).*for update/s);
