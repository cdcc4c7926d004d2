import type { LimitScope } from '@holdfast/contract';
import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import type { MovedUsage, StoreContents } from '@holdfast/contract/moving';
import { expect, it } from 'vitest';
import { compareStores } from '../../src/move/compare.js';

const NOW_MS = 10_000;
const GROUP: LimitScope = { kind: 'group', queue: 'q', group: 'a' };
const LIMITER: LimitScope = { kind: 'limiter', limiter: 'crm' };
const RATE = JSON.stringify({ declared: { rate: { max: 5, perMs: 1000 } } });
const SOURCE: readonly MovedUsage[] = [
  { scope: GROUP, starts: [9000, 1, 9001, 2], heldUntilMs: NOW_MS },
  { scope: LIMITER, starts: [9500, 1], heldUntilMs: NOW_MS + 1 },
  // This queue has no rate any more.
  { scope: { kind: 'queue', queue: 'q' }, starts: [9999, 1] },
];
const IN_EFFECT: readonly MovedUsage[] = [SOURCE[1]!, { scope: GROUP, starts: [9001, 2] }];

function holding(usage: readonly MovedUsage[]): StoreContents {
  return {
    identity: { storeId: '0'.repeat(32), nextNumber: 1, nextToken: 1, nextEnd: 1, rankFloorMs: 0 },
    counts: async () => new Map(),
    queues: async () => [],
    async *jobs() {},
    async *keys() {},
    async *requests() {},
    async *entries() {
      yield ['groups/q', 'limiter/crm'].map((key) => ({ namespace: LIMITS_NAMESPACE, key, value: RATE, jobIds: [] }));
    },
    async *limitUsage() {
      yield usage;
    },
    requireUnchanged: async () => {},
  };
}

function compare(copied: readonly MovedUsage[]) {
  return compareStores(holding(SOURCE), holding(copied), NOW_MS, () => {});
}

it('accepts a copy without the starts and holds that no longer limit anything', async () => {
  await expect(compare(IN_EFFECT)).resolves.toMatchObject({ entries: 2 });
});

it.each<[string, readonly MovedUsage[]]>([
  ['a missing scope', IN_EFFECT.slice(0, 1)],
  ['an extra hold', [...IN_EFFECT, { scope: { ...GROUP, group: 'b' }, starts: [], heldUntilMs: NOW_MS + 1 }]],
  ['another cost', IN_EFFECT.with(1, { scope: GROUP, starts: [9001, 1] })],
  ['a missing hold', IN_EFFECT.with(0, { scope: LIMITER, starts: [9500, 1] })],
  ['a missing start', IN_EFFECT.with(0, { scope: LIMITER, starts: [], heldUntilMs: NOW_MS + 1 })],
])('detects %s', async (_, copied) => {
  await expect(compare(copied)).rejects.toThrow('differs from the source in the recent starts or the hold of');
});
