import { cutAtEachStep, exerciseSchedules, type TimedDatabase } from '@holdfast/store-tests/schedules';
import { SeededRandom, type VirtualClock } from '@holdfast/testing';
import { databaseTests, type MysqlHarness } from './harness/test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from './harness/virtual-time.js';

const databaseTest = databaseTests();

exerciseSchedules((title, run) => databaseTest(title, (harness) => run((clock) => timed(harness, clock))));

databaseTest('a tick makes one job if its connection is cut at any step', (harness) =>
  cutAtEachStep((clock) => timed(harness, clock)),
);

async function timed(harness: MysqlHarness, clock: VirtualClock): Promise<TimedDatabase> {
  const environment = { now: VIRTUAL_NOW, random: new SeededRandom(1) };
  return {
    url: harness.url,
    port: 3306,
    setTime: await useVirtualTime(harness, clock.now()),
    open: () => harness.open({ pollMs: 20 }, environment),
    async openQuiet(connectionString) {
      const store = await harness.open(
        { connectionString, session: false, connectionsMax: 1, pollMs: 60_000 },
        environment,
      );
      await store.sweepNow();
      return store;
    },
  };
}
