import { FUZZ_TEST, fuzzAdminApi } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

databaseTests()(FUZZ_TEST.name, (harness) => fuzzAdminApi({ store: harness.source() }), FUZZ_TEST.timeoutMs);
