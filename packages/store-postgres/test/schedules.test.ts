import { cutAtEachStep, exerciseSchedules, type TimedDatabase } from '@holdfast/store-tests/schedules';
import type { VirtualClock } from '@holdfast/testing';
import { type PostgresHarness, reusedSchemaTests } from './harness/test-database.js';
import { useVirtualTime } from './harness/virtual-time.js';

const databaseTest = reusedSchemaTests();

exerciseSchedules((title, run) => databaseTest(title, (harness) => run((clock) => timed(harness, clock))));

databaseTest('a tick makes one job if its connection is cut at any step', (harness) =>
  cutAtEachStep((clock) => timed(harness, clock)),
);

async function timed(harness: PostgresHarness, clock: VirtualClock): Promise<TimedDatabase> {
  return {
    url: harness.url,
    port: 5432,
    setTime: await useVirtualTime(harness, clock.now()),
    open: () => harness.open({ pollMs: 20 }),
    async openQuiet(connectionString) {
      const store = await harness.open({ connectionString, session: false, connectionsMax: 1, pollMs: 60_000 });
      await store.sweepNow();
      return store;
    },
  };
}
