import { perStore, storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it } from 'vitest';
import { LogStoreHarness } from '../../core/test/conformance/log-store-harness.js';
import { RANDOM_RUN_TIMEOUT_MS, randomSeeds, runAllFeatures, runStreams, statusChanges } from '../src/random/run.js';
import type { Storage, StorageEnvironment } from '../src/random/storage.js';
import { deferredStore } from '../src/random/store-calls.js';

/** So small that the log is compacted during every run. */
const SEGMENT_BYTES = [256, 1024, 8192];

describe.each([
  { kind: 'memory', createStorage: memoryStorage, runs: process.env.HOLDFAST_TEST_FULL ? 16 : 6 },
  { kind: 'log', createStorage: logStorage, runs: process.env.HOLDFAST_TEST_FULL ? 9 : 6 },
])('all features work together on the $kind store', { timeout: RANDOM_RUN_TIMEOUT_MS }, ({ createStorage, runs }) => {
  it.each(randomSeeds(runs))('HOLDFAST_SEED=%i', (seed) => runAllFeatures(createStorage, seed));
});

describe.each([
  { kind: 'memory', createStorage: memoryStorage },
  { kind: 'log', createStorage: logStorage },
])('streams survive faults on the $kind store', { timeout: RANDOM_RUN_TIMEOUT_MS }, ({ createStorage }) => {
  const runs = process.env.HOLDFAST_TEST_FULL ? 16 : 4;
  it.each(randomSeeds(runs))('HOLDFAST_SEED=%i', (seed) => runStreams(createStorage, seed));
});

// Only an even seed determines the order of all calls.
it.each(randomSeeds(process.env.HOLDFAST_TEST_FULL ? 8 : 2).filter((seed) => seed % 2 === 0))(
  "log lines and stacks that resemble Holdfast's facts change nothing (HOLDFAST_SEED=%i)",
  { timeout: RANDOM_RUN_TIMEOUT_MS },
  async (seed) =>
    expect(await statusChanges(memoryStorage, seed, true)).toEqual(await statusChanges(memoryStorage, seed, false)),
);

it('gives each simulated process its own state, also if its connection is a view of a store', async () => {
  const connection = storeView(memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) }), {});
  const processes = [0, 1].map(() => deferredStore(connection, () => {}, new Set()));
  const stateOf = perStore(() => ({}));
  expect(new Set([connection, ...processes].map(stateOf)).size).toBe(3);
  await connection.close();
});

async function memoryStorage({ clock, retention, seed }: StorageEnvironment): Promise<Storage> {
  const store = memoryStore({ clock, retention, random: new SeededRandom(seed) });
  return {
    async open(previous) {
      if (previous !== undefined) store.restart(previous);
      return [store];
    },
  };
}

async function logStorage({ clock, retention, seed }: StorageEnvironment): Promise<Storage> {
  const harness = new LogStoreHarness({ clock, retention, segmentBytes: SEGMENT_BYTES[seed % SEGMENT_BYTES.length]! });
  return { open: async (previous) => [await (previous === undefined ? harness.open() : harness.reopen(previous))] };
}
