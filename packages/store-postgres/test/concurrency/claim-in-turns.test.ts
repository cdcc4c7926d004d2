import { LIMITS_NAMESPACE, limitKey } from '@holdfast/contract/internal';
import { findInconsistencies } from '@holdfast/store-tests';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, onTestFinished, vi } from 'vitest';
import { StoreDatabase } from '../../src/execution/store-database.js';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests({ pollMs: 60_000, sweepMs: 60_000 });
const seed = chooseSeed();
const CLAIM = { leaseMs: 600_000, worker: 'one' };

function declare(store, target, declared) {
  const value = JSON.stringify({ declared });
  return store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key: limitKey(target), value }] });
}

/** Returns a function that counts the claims which took one message. */
function countShortcuts() {
  const claimInTurns = vi.spyOn(StoreDatabase.prototype, 'claimInTurns');
  onTestFinished(() => claimInTurns.mockRestore());
  return () => claimInTurns.mock.settledResults.filter(({ value }) => value.length > 0).length;
}

function backlog(groups, each) {
  const jobs = Array.from({ length: groups.length * each }, (_, index) => groups[index % groups.length]);
  return jobs.map((group) => ({ queue: 'mail', name: 'send', payload: '{}', group }));
}

databaseTest(
  `a claim of one message chooses the same jobs as one that decides in the process (HOLDFAST_SEED=${seed})`,
  async (harness) => {
    const [store, random, shortcuts] = [await harness.open(), new SeededRandom(seed), countShortcuts()];
    const below = (end) => random.below(end);
    // This ends automatic sweeps, which would handle the wake-ups of the two queues at different steps.
    await store.sweepNow();
    // A rate makes every claim decide in the process.
    await declare(store, { kind: 'queue', queue: 'slow' }, { rate: { max: 100_000, perMs: 1 } });
    for (let step = 0; step < 150; step++) {
      const groups = [3, 12, 60][Math.floor(step / 50)];
      const jobs = Array.from({ length: below(12) }, (_, index) => ({
        name: below(100) === 0 ? 'rare' : 'send',
        payload: `${step}.${index}`,
        priority: below(15) === 0 ? 1 : 5,
        ...(below(200) > 0 && { group: `${below(2) * below(groups)}` }),
      }));
      const [limit, names] = [1 + below(8), below(4) === 0 ? ['send'] : ['send', 'rare']];
      const claimed = {};
      for (const queue of ['fast', 'slow']) {
        await store.enqueue(jobs.map((job) => ({ ...job, queue })));
        const taken = await store.claim({ ...CLAIM, queues: [queue], names, limit });
        // Until its jobs end, a group that has run out may or may not keep its turn.
        await store.ack(taken);
        claimed[queue] = taken.map(({ group, payload }) => `${group} ${payload}`);
      }
      expect(claimed.fast, `step ${step}`).toEqual(claimed.slow);
    }
    expect(shortcuts()).toBeGreaterThan(5);
    expect(await findInconsistencies(harness)).toEqual([]);
  },
  180_000,
);

databaseTest('concurrent claims of one message stay within the limits of the queue and its groups', async (harness) => {
  const [stores, shortcuts] = [[await harness.open(), await harness.open(), await harness.open()], countShortcuts()];
  await declare(stores[0], { kind: 'groups', queue: 'mail' }, { concurrency: 2 });
  for (const [concurrency, expected] of [
    [100, 8],
    [7, 7],
  ]) {
    await declare(stores[0], { kind: 'queue', queue: 'mail' }, { concurrency });
    await stores[0].enqueue(backlog('ABCD', 30));
    for (let round = 0; round < 10; round++) {
      const jobs = (await Promise.all(stores.map((one) => one.claim({ ...CLAIM, queues: ['mail'], limit: 3 })))).flat();
      expect(jobs).toHaveLength(expected);
      for (const key of 'ABCD') expect(jobs.filter(({ group }) => group === key).length).toBeLessThanOrEqual(2);
      await stores[0].ack(jobs);
    }
  }
  expect(shortcuts()).toBeGreaterThan(0);
});

for (const [change, apply, expected] of [
  ['a pause', (store) => store.pause('mail', { actor: 'ada' }), ''],
  ['a hold of a group', (store, [job]) => store.release([{ ...job, hold: { forMs: 60_000 } }]), 'BBBB'],
  [
    'a limit of one group',
    (store) => declare(store, { kind: 'group', queue: 'mail', group: 'A' }, { concurrency: 1 }),
    'BBBB',
  ],
  ['a limit of all groups', (store) => declare(store, { kind: 'groups', queue: 'mail' }, { concurrency: 1 }), ''],
  ['a new group', (store) => store.enqueue(backlog('C', 1)), 'ABCA'],
]) {
  databaseTest(`a claim of one message observes ${change} from another process`, async (harness) => {
    const [worker, other, shortcuts] = [await harness.open(), await harness.open(), countShortcuts()];
    await worker.enqueue(backlog('AB', 20));
    const claim = () => worker.claim({ ...CLAIM, queues: ['mail'], limit: 4 });
    await claim();
    const jobs = await claim();
    expect(shortcuts()).toBe(1);
    await apply(other, jobs);
    expect((await claim()).map(({ group }) => group).join('')).toBe(expected);
  });
}
