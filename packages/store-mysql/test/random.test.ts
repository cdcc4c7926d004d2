import {
  RANDOM_RUN_TIMEOUT_MS,
  randomSeeds,
  runAllFeatures,
  runStreams,
  sqlStorage,
} from '@holdfast/store-tests/random';
import { SeededRandom } from '@holdfast/testing';
import { databaseTests } from './harness/test-database.js';
import { useVirtualTime, VIRTUAL_NOW } from './harness/virtual-time.js';

const databaseTest = databaseTests();

const SEEDS = randomSeeds(process.env.HOLDFAST_TEST_FULL ? 2 : 1);
const RUNS = [
  ...SEEDS.map((seed) => ({ seed, title: 'all features work together', run: runAllFeatures })),
  ...randomSeeds(1).map((seed) => ({ seed, title: 'streams survive faults', run: runStreams })),
];

for (const { seed, title, run } of RUNS) {
  databaseTest(
    `${title} (HOLDFAST_SEED=${seed})`,
    (harness) =>
      run(async ({ clock, retention }) => {
        const environment = { now: VIRTUAL_NOW, random: new SeededRandom(seed) };
        const open = () => harness.open({ retention, session: false, sweepMs: 60_000, pollMs: 60_000 }, environment);
        return sqlStorage(open, await useVirtualTime(harness, clock.now()));
      }, seed),
    RANDOM_RUN_TIMEOUT_MS,
  );
}
