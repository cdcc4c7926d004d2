import { ABUSE, abuseAdminApi } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

databaseTests()(ABUSE.name, (harness) => abuseAdminApi({ store: harness.source() }), ABUSE.timeoutMs);
