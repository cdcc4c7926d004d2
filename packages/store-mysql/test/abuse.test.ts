import { ABUSE, abuseAdminApi } from '@holdfast/store-tests/suites';
import { databaseTests } from './harness/test-database.js';

databaseTests()(ABUSE.name, (rig) => abuseAdminApi({ store: rig.source() }), ABUSE.timeoutMs);
