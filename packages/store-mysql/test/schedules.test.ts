import {
  cutAtEachStep,
  exerciseSchedules,
  KILLED_SCHEDULERS_TIMEOUT_MS,
  killSchedulers,
  type TimedDatabase,
} from '@holdfast/store-tests/schedules';
import { chooseSeed, SeededRandom, type VirtualClock } from '@holdfast/testing';
import { databaseTests, type MysqlHarness } from './harness/test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from './harness/virtual-time.js';
import { proofHarness } from './proof/proof-harness.js';

const databaseTest = databaseTests();
const seed = chooseSeed();

exerciseSchedules((title, run) => databaseTest(title, (harness) => run((clock) => timed(harness, clock))));

databaseTest('a tick makes one job if its connection is cut at any step', (harness) =>
  cutAtEachStep((clock) => timed(harness, clock)),
);

databaseTest(
  `each tick makes one job when two of four processes are killed (seed ${seed})`,
  async (harness) => {
    await (await harness.open()).close();
    await killSchedulers(proofHarness(harness).worker, () => harness.open(), seed);
  },
  KILLED_SCHEDULERS_TIMEOUT_MS,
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
