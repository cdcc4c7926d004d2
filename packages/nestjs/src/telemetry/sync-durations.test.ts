import { type HistogramsRequest } from '@holdfast/contract';
import { histogramBucket } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { SyncDurations } from './sync-durations.js';

/** A store with this many syncs of 2 ms in each minute. */
function storeWith(counts: readonly number[]) {
  const points = counts.map((count, minute) => ({
    atMs: minute * 60_000,
    count,
    sum: count * 2000,
    max: 2000,
    buckets: [[histogramBucket(2000), count] as const],
  }));
  return {
    histograms: async ({ stepMs, fromMs = 0 }: HistogramsRequest) => ({
      stepMs,
      points: points.filter(({ atMs }) => atMs >= fromMs),
    }),
  };
}

/** The samples after one scrape for each state of the store, by `le` or suffix. */
async function scrape(...states: (readonly number[])[]): Promise<Record<string, number>> {
  const syncs = new SyncDurations();
  for (const counts of states) await syncs.update(storeWith(counts));
  return Object.fromEntries(syncs.samples({}).map(({ labels, suffix, value }) => [labels.le ?? suffix, value]));
}

it('counts each sync once, however the scrapes fall into minutes', async () => {
  expect(await scrape([1], [3], [3], [4, 2, 1], [4, 2, 4])).toMatchObject({
    '0.001': 0,
    '0.0025': 10,
    _count: 10,
    _sum: expect.closeTo(0.02, 3),
  });
});

it('never decreases when the store reopens and starts counting again', async () => {
  expect(await scrape([5], [], [1], [3])).toMatchObject({ _count: 7 });
});

it('has no samples for a store that does not measure syncs', async () => {
  const syncs = new SyncDurations();
  await syncs.update({});
  expect(syncs.samples({})).toEqual([]);
});
