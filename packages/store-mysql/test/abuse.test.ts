import { ABUSE, fuzzAdminApi } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

databaseTests()(ABUSE.name, (harness) => fuzzAdminApi({ store: harness.source() }), ABUSE.timeoutMs);
