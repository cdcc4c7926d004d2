import { ABUSE, abuseAdminApi } from '@holdfast/store-tests/suites';
import { rigTests } from './harness/test-database.js';

rigTests()(ABUSE.name, (rig) => abuseAdminApi({ store: rig.source() }), ABUSE.timeoutMs);
