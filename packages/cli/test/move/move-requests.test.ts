import { formatId, storeTag } from '@holdfast/contract/internal';
import type { MovedRequest, StoreContents } from '@holdfast/contract/moving';
import { LogDirectory } from '@holdfast/core/internal/log-tools';
import { expect, it } from 'vitest';
import { compareStores } from '../../src/move/compare.js';
import { scratchDirectory } from '../harness/cli.js';

const NOW_MS = 1_790_000_000_000;
const STORE_ID = Buffer.alloc(16, 7);

function requestsOf(count: number, jobs: number): MovedRequest[] {
  const answers = Array(jobs).fill({ id: formatId(storeTag(STORE_ID), 1), state: 'ready', outcome: 'created' });
  return Array.from({ length: count }, (_, index) => ({
    id: `r-${index}`,
    fingerprint: 'ab'.repeat(16),
    atMs: NOW_MS,
    answers,
  }));
}

/** A store that contains only these requests. */
function storeOf(requests: readonly MovedRequest[]): StoreContents {
  return {
    identity: { storeId: STORE_ID.toString('hex'), nextNumber: 2, nextToken: 1, nextEnd: 1, rankFloorMs: NOW_MS },
    counts: async () => new Map(),
    queues: async () => [],
    async *jobs() {},
    async *keys() {},
    async *requests() {
      yield requests;
    },
    async *entries() {},
    async *limitUsage() {},
    requireUnchanged: async () => {},
  };
}

it.each([
  ['requests', 120_000, 1],
  ['request jobs', 101, 10_000],
])('moves a large number of %s into a log', { timeout: 60_000 }, async (_, count, jobs) => {
  const source = storeOf(requestsOf(count, jobs));
  const target = new LogDirectory({ directory: scratchDirectory(), now: () => NOW_MS, progress: { report() {} } });
  expect(await target.take(source, (copy) => compareStores(source, copy, NOW_MS, () => {}))).toMatchObject({
    jobs: 0,
  });
});

it('detects a changed request, whatever the order', async () => {
  const requests = requestsOf(3, 1);
  const compare = (copy: MovedRequest[]) => compareStores(storeOf(requests), storeOf(copy), NOW_MS, () => {});
  await compare(requests.toReversed());
  const changed = requests.with(1, { ...requests[1]!, fingerprint: 'cd'.repeat(16) });
  await expect(compare(changed)).rejects.toThrow('The copy has a request id that the source does not have.');
});

it('detects a missing request', async () => {
  const requests = requestsOf(3, 1);
  const compared = compareStores(storeOf(requests), storeOf(requests.slice(1)), NOW_MS, () => {});
  await expect(compared).rejects.toThrow('The copy is missing a request id.');
});
