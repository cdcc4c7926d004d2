import process from 'node:process';
import { chooseSeed } from '@holdfast/testing';
import { expect, it } from 'vitest';
// This test cannot live in core, which store-tests depends on, but it needs core's simulated disk.
import { LogStoreHarness } from '../../core/test/conformance/log-store-harness.js';
import { compareWithMemoryStore } from '../src/differential/compare-stores.js';

const seed = chooseSeed();
const RUNS = Number(process.env.HOLDFAST_RUNS ?? 200);
const COMPACTED_RUNS = Math.ceil(RUNS / 25);
const SEGMENT_BYTES = [256, 1024, 4096];
const OPTIONS = { timeout: 300_000 };
const LOG_STORE = {
  seed,
  virtualTimers: true,
  // The memory store has no files and no commits.
  ignoredFields: ['record', 'commits', 'bytesWritten'],
  // The stores can disagree on whether a job has changed since a plan, for example after a note on a leased job.
  excluded: ['plannedBatch'],
} as const;

it(`the log store behaves like the memory store (HOLDFAST_SEED=${seed}, ${RUNS} runs)`, OPTIONS, async () => {
  const applied = await compareWithMemoryStore({
    ...LOG_STORE,
    runs: RUNS,
    steps: [6, 46],
    restarts: { closed: 0.5, killed: 0.5 },
    shrinks: true,
    async open(environment) {
      const harness = new LogStoreHarness(environment);

      return {
        store: await harness.open(),
        restart: (how) => harness.reopen(how === 'closed' ? how : 'killed'),
        close: () => harness.close(),
      };
    },
  });
  expect(applied).toBeGreaterThan(RUNS);
});

// Each restore raises the job numbers by 2^30, so this also covers numbers beyond 32 bits.
it(
  `compaction and restores preserve that behaviour (HOLDFAST_SEED=${seed}, ${COMPACTED_RUNS} runs)`,
  OPTIONS,
  async () => {
    let freedBytes = 0;
    await compareWithMemoryStore({
      ...LOG_STORE,
      runs: COMPACTED_RUNS,
      steps: [110, 165],
      restarts: { closed: 0.5, killed: 3.5, restored: 3 },
      compacts: true,
      async open(environment) {
        const segmentBytes = SEGMENT_BYTES[environment.seed % SEGMENT_BYTES.length]!;
        const harness = new LogStoreHarness({ ...environment, segmentBytes });
        let store = await harness.open();
        return {
          store,
          async restart(how) {
            freedBytes += (await store.storage()).compaction?.freedBytes ?? 0;
            store = await (how === 'restored' ? harness.restore() : harness.reopen(how));
            return store;
          },
          close: () => harness.close(),
        };
      },
    });
    expect(freedBytes).toBeGreaterThan(0);
  },
);
