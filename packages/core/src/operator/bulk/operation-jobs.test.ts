import { StoreFailedError, StoreFullError } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { matchingPages } from '../../job-files/matching-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { withFullSearch } from '../search/full-search.js';
import { Operator } from '../start-operator.js';
import { DiedAgain } from './died-again.js';
import { addOperationJobs } from './operation-jobs.js';

const BY = { actor: 'ada', role: 'admin' } as const;
const DAY_MS = 86_400_000;
const error = { class: 'Error', message: 'The card was declined' };

async function setUp(count: number) {
  const clock = new VirtualClock({ wallMs: Date.parse('2027-01-01T00:00:00Z') });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const operator = new Operator({ store, clock, warn: () => {} });
  onTestFinished(() => operator.bulkRunner.stop().then(() => store.close()));
  const jobs = Array.from({ length: count }, () => ({ queue: 'q', name: 'charge', payload: '{}' }));
  const ids = (await store.enqueue(jobs)).map(({ id }) => id);
  async function die(limit: number) {
    const leased = await store.claim({ queues: ['q'], limit, leaseMs: 30_000, worker: 'w' });
    // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
    await store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
  }
  async function start(kind: 'redrive' | 'cancel') {
    const { plan } = await operator.actions.bulk.plan({ act: { kind }, selection: { ids } });
    return (await operator.actions.bulk.start(plan, BY, { undoWindowMs: 0, ratePerSecond: 10_000 })).id;
  }
  async function ended(id: string) {
    await vi.waitUntil(async () => (await operator.bulkOperations.get(id)).status === 'done');
    return (await operator.bulkOperations.diedAgain.addTo([await operator.bulkOperations.get(id)]))[0]!;
  }
  const list = async (filter) =>
    (await Array.fromAsync(matchingPages(withFullSearch(store), filter))).flat().map(({ id }) => id);
  return { clock, store, operator, ids, die, start, ended, list };
}

it('recovers the jobs of a batch whose result was lost, with the time of their retry', async () => {
  const { clock, store, ids, die, start, ended, list } = await setUp(3);
  await die(3);
  const redrive = store.redrive.bind(store);
  vi.spyOn(store, 'redrive').mockImplementationOnce(async (...call) => {
    await redrive(...call);
    throw new StoreFailedError('unknown', 'The connection was lost.');
  });
  const operation = await start('redrive');
  await vi.waitUntil(async () => (await list({ queue: 'holdfast.operation-runs', state: 'scheduled' })).length);
  await die(3);
  await clock.advance(10);
  await redrive({ ids: [ids[0]!] }, { actor: 'ada' });
  await die(1);
  await clock.advance(1000);
  expect(await ended(operation)).toMatchObject({ done: 3, diedAgain: { value: 2, relation: 'exact' } });
  expect(await list({ operation })).toEqual([ids[2], ids[1]]);
});

it('offers no jobs and no count if a full disk has kept it from recording some', async () => {
  const { store, die, start, ended } = await setUp(2);
  await die(2);
  const commit = store.commit.bind(store);
  vi.spyOn(store, 'commit').mockImplementation((change) =>
    change.essential ? commit(change) : Promise.reject(new StoreFullError('data/queue', 0)),
  );
  const { done, jobsRecorded, diedAgain } = await ended(await start('redrive'));
  expect([done, jobsRecorded, diedAgain]).toEqual([2, undefined, undefined]);
});

it('lists none of the jobs of an operation that an earlier release has continued', async () => {
  const { operator, start, ended, list } = await setUp(2);
  const { id: operation } = await ended(await start('cancel'));
  const { record } = await operator.bulkOperations.find(operation);
  await operator.bulkOperations.save({ ...record, done: record.done + 1 });
  await expect(list({ operation })).rejects.toThrow('not all of them');
});

it('keeps the jobs of an operation for as long as the operation', async () => {
  const { clock, store, operator, ids, start, ended, list } = await setUp(2);
  const { id: operation } = await ended(await start('cancel'));
  async function startAnotherAfter(days: number) {
    await clock.advance(days * DAY_MS);
    ids.splice(0, 2, (await store.enqueue([{ queue: 'q', name: 'charge', payload: '{}' }]))[0]!.id);
    await ended(await start('cancel'));
  }
  await clock.advance(20 * DAY_MS);
  await operator.bulkOperations.save((await operator.bulkOperations.find(operation))!.record);
  await startAnotherAfter(11);
  await expect(list({ operation })).resolves.toBeDefined();
  await startAnotherAfter(20);
  await expect(list({ operation })).rejects.toMatchObject({ code: 'FILTER_INVALID' });
});

it('fails an operation on the jobs of one that has expired since the plan', async () => {
  const { store, operator, ids } = await setUp(2);
  await addOperationJobs(store, 'o1', [{ ids }]);
  const { plan } = await operator.actions.bulk.plan({
    act: { kind: 'cancel' },
    selection: { filter: { operation: 'o1' } },
  });
  await store.commit({ writes: [{ namespace: 'holdfast.operation-jobs', key: 'o1/00000000', value: null }] });
  const { id } = await operator.actions.bulk.start(plan, BY, { undoWindowMs: 0 });
  await expect
    .poll(() => operator.bulkOperations.get(id))
    .toMatchObject({ status: 'failed', problem: expect.stringContaining('are not recorded') });
});

it('lists jobs newest first across pages, in whatever order they were changed', async () => {
  const { store, ids, list } = await setUp(700);
  for (const some of chunksOf(ids, 100).reverse()) await addOperationJobs(store, 'o1', [{ ids: some }]);
  expect(await list({ operation: 'o1' })).toEqual(ids.toReversed());
});

it.each([
  { everyNth: 5000, result: { value: 20, relation: 'exact' } },
  { everyNth: 1, result: { value: 10_000, relation: 'atLeast' } },
])('bounds the reads for 100,000 jobs, of which one in $everyNth died again', async ({ everyNth, result }) => {
  const { store } = await setUp(1);
  const ids = Array.from({ length: 100_000 }, (_, index) => `${index}`);
  for (const some of chunksOf(ids, 1000)) await addOperationJobs(store, 'o1', [{ ids: some, retriedAtMs: 1 }]);
  let reads = { states: 0, histories: 0 };
  const counter = new DiedAgain(
    storeView(store, {
      async jobStates(some) {
        reads.states += some.length;
        return some.map((id) => (Number(id) % everyNth === 0 ? 'dead' : 'completed'));
      },
      async jobDetails(some) {
        reads.histories += some.length;
        return some.map((id) => ({ id, state: 'dead', acts: [{ act: 'redrive', atMs: 1 }] }));
      },
    }),
  );
  const operation = { id: 'o1', act: { kind: 'redrive' }, status: 'done', jobsRecorded: true };
  const counts = [];
  for (let poll = 0; poll < 22; poll++) {
    reads = { states: 0, histories: 0 };
    counts.push((await counter.addTo([operation]))[0]!.diedAgain);
    expect(reads.states).toBeLessThanOrEqual(10_000);
    expect(reads.histories).toBeLessThanOrEqual(500);
  }
  expect([counts[0].relation, counts.at(-1)]).toEqual(['atLeast', result]);
  expect(reads).toEqual({ states: result.value, histories: 0 });
});
