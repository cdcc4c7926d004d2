/** A workload for the tests that bound the rows which each statement reads. */

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { JobFilter, LeasedJob, NewJob } from '@holdfast/contract';
import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import type { SqlStore } from '@holdfast/sql-store';
import type { SqlStoreHarness } from './harness.js';

/** The number of unrelated rows of each kind. */
export const UNRELATED_ROWS = 2000;
const WEEK_MS = 604_800_000;
const BY = { actor: 'test' };
const ERROR = { class: 'Error', message: 'failed' };
const NAMESPACE = 'things';

/** Makes every kind of retention limit delete jobs of the workload, and none of the unrelated ones. */
export const WORKLOAD_RETENTION = {
  completed: { count: 100_000 },
  queues: { mail: { completed: { count: 1, bytes: 10 }, cancelled: { ageMs: 1 }, dead: { count: 1 } } },
};

type Store = SqlStore<never>;

async function add(
  store: Store,
  count: number,
  fields: (index: number) => Partial<NewJob> = () => ({}),
): Promise<string[]> {
  const jobs = Array.from({ length: count }, (_, index) => ({
    queue: 'mail',
    name: 'send',
    payload: '{}',
    ...fields(index),
  }));
  return (await store.enqueue(jobs)).map(({ id }) => id);
}

function claim(store: Store, queue: string, limit: number, more: object = {}): Promise<LeasedJob[]> {
  return store.claim({ queues: [queue], limit, leaseMs: 600_000, worker: 'one', ...more });
}

function fail(store: Store, jobs: readonly LeasedJob[], then: 'dead' | 'backoff', error = ERROR): Promise<unknown> {
  return store.fail(jobs.map(({ id, token }) => ({ id, token, then, error })));
}

/** Fills the tables with jobs in every state, and with their keys, notes, actions, requests and entries. */
export async function addUnrelatedRows(store: Store): Promise<void> {
  const [queue, count] = ['other', 1000];
  const keyed = (more: Partial<NewJob> = {}): Promise<string[]> =>
    add(store, count, () => ({ queue, name: 'other', dedupe: { key: randomUUID(), forMs: WEEK_MS }, ...more }));
  const run = (): Promise<LeasedJob[]> => keyed().then(() => claim(store, queue, count));
  for (let added = 0; added < UNRELATED_ROWS; added += count) {
    await store.ack(await run());
    await fail(store, await run(), 'dead', { class: 'OtherError', message: 'other' });
    await store.note((await run()).map(({ id, token }) => ({ id, token, progress: '1' })));
    await store.reprioritise({ ids: await keyed({ delayMs: WEEK_MS, expiresInMs: 2 * WEEK_MS, group: 'A' }) }, 7, BY);
    const keys = Array.from({ length: count }, () => randomUUID());
    const waiting = { queue: 'waiting', name: 'other', payload: '{}', expiresInMs: WEEK_MS };
    await Promise.all(keys.map((key) => store.enqueue([{ ...waiting, group: key }], { requestId: key })));
    await store.commit({ writes: keys.map((key) => ({ namespace: NAMESPACE, key, value: '', dueAtMs: 2 ** 42 })) });
  }
  await store.sweepNow();
}

/** Makes every call of a SQL store, each on a few jobs. */
export async function makeEveryCall<Transaction>(
  store: SqlStore<Transaction>,
  harness: SqlStoreHarness<Transaction>,
): Promise<void> {
  const stop = new AbortController();
  const events = store.events({ signal: stop.signal })[Symbol.asyncIterator]();
  const event = events.next();
  for (const calls of [wakeUnknownQueue, runJobs, useKeys, useLimits, useEntries, act]) {
    await calls(store);
    await store.sweepNow();
    await store.ack(await claim(store, 'mail', 20));
  }
  const job = { queue: 'mail', name: 'send', payload: '{}' };
  await store.enqueue([job], { requestId: randomUUID() });
  const corrected = { ...job, queue: 'corrected', dedupe: { key: randomUUID(), onConflict: 'replace' } } as const;
  await store.enqueue([corrected]);
  const wrong = await claim(store, corrected.queue, 1);
  await store.enqueue([{ ...corrected, payload: '1', group: 'g' }]);
  await store.release(wrong);
  await store.ack(await claim(store, corrected.queue, 1));
  const key = randomUUID();
  const followed = { ...job, delayMs: 1, dedupe: { key, onConflict: 'debounce' } } as const;
  await store.enqueue([{ ...job, dedupe: { key } }]);
  const leases = await claim(store, 'mail', 2);
  await store.enqueue([followed]);
  const { transaction, commit } = await harness.begin();
  // The transaction locks the follower just before the job that it follows ends.
  await store.enqueue([{ ...job, dedupe: { key, onConflict: 'runOnceMore' } }], { transaction });
  await store.ack(leases.splice(1));
  await store.jobInTransaction(leases[0]!.id, transaction);
  await store.ack(leases, { transaction });
  await store.note(leases.map(({ id, token }) => ({ id, token, progress: '1' })));
  await store.commit(
    { writes: [{ namespace: NAMESPACE, key: randomUUID(), value: '', ifVersion: null }] },
    { transaction },
  );
  await store.enqueue([job], { transaction });
  await store.enqueue([job], { transaction, requestId: randomUUID() });
  for (const count of [1, 2]) {
    const keyed = Array.from({ length: count }, () => ({ ...job, dedupe: { key: randomUUID() } }));
    await store.enqueue(keyed, { transaction, requestId: randomUUID() });
  }
  // No sweep can cancel this job, so the second call finds it expired.
  const expiring = { ...job, dedupe: { key: randomUUID() }, expiresInMs: 1 };
  await store.enqueue([expiring], { transaction });
  await sleep(5);
  await store.enqueue([expiring], { transaction });
  await commit();
  await store.sweepNow();
  await store.ack(await claim(store, 'mail', 20));
  await event;
  stop.abort();
  await read(store);
}

/** While a claim waits, a job becomes ready in a queue that this store has not used. */
async function wakeUnknownQueue(store: Store): Promise<void> {
  const stop = new AbortController();
  const waiting = claim(store, 'empty', 1, { waitMs: 600_000, signal: stop.signal });
  while (!(await store.workers()).some((worker) => worker.waiting && worker.queues.includes('empty'))) await sleep(5);
  const [unrelated] = await store.leases(1);
  await store.remove({ ids: [(await store.clone(unrelated!.id, BY))!.id] }, BY);
  stop.abort();
  await waiting;
}

async function runJobs(store: Store): Promise<void> {
  await add(store, 10);
  await add(store, 4, (index) => (index < 2 ? { delayMs: 1 } : { expiresInMs: 1 }));
  const next = (more?: object): Promise<LeasedJob[]> => claim(store, 'mail', 2, more);
  const many = (first: string, length: number): string[] => [
    first,
    ...Array.from({ length }, (_, index) => `${index}`),
  ];
  const jobs = await next({ names: many('send', 600) });
  await store.extend(jobs);
  await store.note(jobs.map(({ id, token }) => ({ id, token, progress: '1', runMeta: { progressAttempt: 1 } })));
  await store.release(jobs);
  await store.ack(jobs);
  await fail(store, await next({ queues: many('mail', 70) }), 'dead');
  const awaited = await next({ queues: many('mail', 70), names: ['send'] });
  const end = store.waitForEnd('mail', awaited[0]!.id);
  await store.ack(awaited.map(({ id, token }) => ({ id, token, result: '"a long result"' })));
  await end;
  await add(store, 1, () => ({ queue: 'abandoned', maxAttempts: 1 }));

  await claim(store, 'abandoned', 1, { leaseMs: 100 });
  await sleep(110);
}

async function useKeys(store: Store): Promise<void> {
  const requestId = randomUUID();
  for (const onConflict of ['keep', 'replace', 'runOnceMore', 'debounce'] as const) {
    const keyed = (): Promise<string[]> =>
      add(store, 2, (index) => ({
        group: 'A',
        dedupe: { key: `${requestId} ${onConflict} ${index}`, onConflict },
        ...(onConflict === 'debounce' && { delayMs: 1 }),
      }));
    await keyed();
    const ids = await keyed();
    await store.runNow({ ids }, BY);
    const jobs = await claim(store, 'mail', 2);
    if (onConflict === 'runOnceMore') await keyed();
    await fail(store, jobs, 'dead');
    await store.plan({ ids });
    await store.plan({ all: { queue: 'mail', state: 'dead' } });
    await store.redrive({ ids }, BY);
    await store.ack(await claim(store, 'mail', 20));
    await store.remove({ ids }, BY);
  }
  const lasting = { queue: 'mail', name: 'send', payload: '{}', dedupe: { key: requestId, until: 'deleted' } } as const;
  for (const id of [requestId, requestId, `${requestId} again`]) await store.enqueue([lasting], { requestId: id });
  await store.keyHolder('mail', requestId);
}

async function useLimits(store: Store): Promise<void> {
  const settings = {
    'queue/few': { concurrency: 9 },
    'groups/ordered': { ordered: true, rate: { max: 9, perMs: 100 } },
  };
  for (const [key, declared] of Object.entries(settings)) {
    const [kind, queue = ''] = key.split('/');
    await add(store, 60, (index) => ({
      queue,
      name: index < 55 ? 'send' : 'rare',
      ...(kind === 'groups' && { group: `${index}` }),
    }));
    for (const more of [{}, { names: ['rare'] }, { exceptNames: ['rare'] }]) {
      await store.commit({ writes: [{ namespace: LIMITS_NAMESPACE, key, value: JSON.stringify({ declared }) }] });
      for (let round = 0; round < 3; round++) await store.ack(await claim(store, queue, 1, more));
    }
    await store.release((await claim(store, queue, 1)).map(({ id, token }) => ({ id, token, hold: { forMs: 1 } })));
    await store.limitUsage([
      { kind: 'queue', queue },
      { kind: 'group', queue, group: '9' },
    ]);
    for (const heldByDeadJob of [false, true]) await store.groups({ queue, limit: 5, heldByDeadJob });
    await store.remove({ all: { queue, state: 'ready' } }, BY);
    await claim(store, queue, 1);
  }
}

async function useEntries(store: Store): Promise<void> {
  const [namespace, key] = [NAMESPACE, `own ${randomUUID()}`];
  const unsubscribe = store.onEntriesChanged(namespace, () => {});
  const [moved = ''] = await add(store, 2, () => ({ group: 'A' }));
  const { id, token } = (await claim(store, 'mail', 1))[0]!;
  const job = { queue: 'mail', name: 'send', payload: '{}', suspended: true } as const;
  await store.commit({
    writes: [{ namespace, key, value: '', ifVersion: null }],
    mark: { id, token, state: 'working' },
  });
  await store.commit({
    writes: [{ namespace, key, value: '', jobs: [job, job], dueAtMs: 1 }],
    mark: { id, token, state: 'waiting' },
  });
  const { version, jobIds } = (await store.entries({ namespace, keys: [key] })).entries[0]!;
  for (const descending of [false, true]) await store.entries({ namespace, prefix: '', limit: 5, descending });
  await store.entries({ namespace, due: true, limit: 5 });
  await store.commit({
    writes: [{ namespace, key, value: null, ifVersion: version }],
    decide: [
      { id: jobIds[0]!, to: 'resume' },
      { id: jobIds[1]!, to: 'fail', error: ERROR },
    ],
    moveToBack: [moved],
  });
  await store.ack([{ id, token }]);
  unsubscribe();
}

async function act(store: Store): Promise<void> {
  const ids = await add(store, 4, (index) => ({ delayMs: (index % 2) * WEEK_MS, dedupe: { key: randomUUID() } }));
  await store.pause('mail', BY);
  await store.resume('mail', BY);
  await store.reprioritise({ ids }, 3, BY);
  for (const runAtMs of [2 ** 42, 2 ** 43, 0, 0]) await store.reschedule({ ids }, runAtMs, BY);
  for (const queue of ['moved', 'mail']) await store.transfer({ ids }, queue, BY);
  await store.job((await store.clone(ids[0]!, BY))!.id);
  const { asOf } = await store.plan({ ids });
  await store.endJobs({ ids: ids.slice(0, 2), asOf }, { state: 'completed' }, BY);
  await store.cancel({ ids }, BY);
  await store.remove({ ids: ids.slice(1, 3) }, BY);
  await sleep(5);
}

async function read(store: Store): Promise<void> {
  const filters: JobFilter[] = [
    {},
    { queue: 'mail' },
    { state: 'scheduled' },
    ...(['scheduled', 'ready', 'leased', 'completed', 'dead'] as const).map((state) => ({ queue: 'mail', state })),
    { name: 'rare' },
  ];
  for (const filter of filters) {
    const { rows } = await store.browse(filter, { limit: 5 });
    await store.jobDetails(rows.map(({ id }) => id));
    await store.lastAttempts(rows.map(({ id }) => id));
    await store.browse({ ...filter, durationMinMs: 0 }, { limit: 5, scanMax: 100 });
    await store.browse({ ...filter, text: 'send' }, { limit: 5, scanMax: 100, withPayload: true });
  }
  for (const scope of [{}, { queue: 'mail' }, { name: 'rare' }])
    await store.browse({ ...scope, state: 'scheduled' }, { limit: 5, scanMax: 100, dueFirst: true });
  await Promise.all([store.jobNames({}), store.jobNames({ queue: 'mail' })]);
  await store.plan({ all: { queue: 'mail' } });
  await store.deadGroups({}, { limit: 5 });
  await Promise.all([store.queues(), store.queues(['mail']), store.workers(), store.leases(5)]);
  await Promise.all([store.leaseExpiries(), store.metrics(), store.storage(), store.maxPlanAgeMs()]);
}
