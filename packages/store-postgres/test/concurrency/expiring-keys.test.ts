import { exerciseExpiringKeys } from '@holdfast/store-tests/suites';
import { databaseTests } from '../harness/test-database.js';
import { useVirtualTime } from '../harness/virtual-time.js';

exerciseExpiringKeys({
  databaseTest: databaseTests({ sweepMs: 60_000 }),
  async openAt(harness, startMs) {
    const setTime = await useVirtualTime(harness, startMs);
    return { store: await harness.open(), setTime };
  },
  locksJob: /ready set expires_at_ms/,
});
