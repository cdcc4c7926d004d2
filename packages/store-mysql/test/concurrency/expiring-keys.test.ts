import { exerciseExpiringKeys } from '@holdfast/store-tests/suites';
import { SeededRandom } from '@holdfast/testing';
import { databaseTests } from '../harness/test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from '../harness/virtual-time.js';

exerciseExpiringKeys({
  databaseTest: databaseTests({ sweepMs: 60_000 }),
  async openAt(harness, startMs) {
    const setTime = await useVirtualTime(harness, startMs);
    return { store: await harness.open({}, { now: VIRTUAL_NOW, random: new SeededRandom(1) }), setTime };
  },
  locksJob: /ready force index \(primary\).*for update/s,
});
