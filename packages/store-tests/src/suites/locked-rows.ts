import type { NewJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { DELETE_BATCH_ROWS } from '@holdfast/sql-store';
import { expect } from 'vitest';
import type { ReadableHarness } from './concurrent-calls.js';
import type { HarnessOpenOptions } from './harness.js';

type Harness = ReadableHarness<unknown>;
type DatabaseTest = (name: string, test: (harness: Harness) => Promise<void>) => void;

const HOUR_MS = 3_600_000;
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: HOUR_MS, worker: 'one' };

/** Each test keeps a transaction open until the sweep has finished, so a sweep that blocks on it fails. */
export function exerciseLockedRows(databaseTest: DatabaseTest): void {
  databaseTest('a sweep deletes old events despite an uncommitted one', besideEvent);
  databaseTest('a sweep skips an expired request id that a transaction is reusing', besideRequest);
  databaseTest('a sweep skips an expired window whose key a transaction is taking', besideWindow);
  databaseTest('a sweep expires leases and deletes jobs despite an uncommitted ack', besideAck);
  databaseTest('extensions and notes neither block on an uncommitted ack nor lose its lease', pastAck);
  databaseTest('concurrent extensions and notes on one lease are all applied', amongNotes);
  for (const count of [1, 40]) {
    databaseTest(`a sweep processes due work despite uncommitted jobs and acks (${count} due)`, (harness) =>
      besideNewJobs(harness, count),
    );
  }
  for (const delayMs of [0, HOUR_MS]) {
    databaseTest(`a sweep moves other jobs while one is being replaced (delay: ${delayMs})`, (harness) =>
      besideReplace(harness, delayMs),
    );
  }
  databaseTest('one sweep deletes more than one batch of events', manyEvents);
  databaseTest('a sweep deletes request ids by age only, in several batches', manyRequests);
  databaseTest('a request id can be used again after the configured age', reusedRequest);
}

/** Opens a store and runs its first sweep, which performs every task. It does not sweep automatically afterwards. */
async function swept(harness: Harness, options: HarnessOpenOptions = {}) {
  const store = await harness.open(options);
  await store.sweepNow();
  return store;
}

function ask(harness: Harness, text: string) {
  return harness.query(text.replaceAll('hf.', `${harness.schema}.`));
}

function keyed(key: string): NewJob {
  return { ...JOB, dedupe: { key, forMs: HOUR_MS, onConflict: 'replace' } };
}

async function besideEvent(harness: Harness): Promise<void> {
  const store = await swept(harness);
  await ask(harness, `update hf.listening set until_ms = ${Number.MAX_SAFE_INTEGER}`);
  await store.enqueue([JOB]);
  await ask(harness, 'update hf.event set at_ms = 0');
  const { transaction, commit } = await harness.begin();
  await store.enqueue([JOB], { transaction });
  await swept(harness);
  await commit();
  expect(await ask(harness, 'select id from hf.event')).toHaveLength(1);
}

async function besideRequest(harness: Harness): Promise<void> {
  const store = await swept(harness);
  for (const requestId of ['again', 'Again', 'again ', '"\\?🙂']) await store.enqueue([JOB], { requestId });
  await ask(harness, 'update hf.request set at_ms = 0');
  const { transaction, commit } = await harness.begin();
  await store.enqueue([JOB], { transaction, requestId: 'again' });
  await swept(harness);
  await commit();
  expect(await ask(harness, 'select id from hf.request')).toEqual([{ id: 'again' }]);
}

async function besideWindow(harness: Harness): Promise<void> {
  const store = await swept(harness);
  await store.enqueue(['again', 'Again', 'again ', '"\\?🙂'].map(keyed));
  await store.ack(await store.claim(CLAIM));
  await ask(harness, 'update hf.key_window set until_ms = 0');
  const { transaction, rollback } = await harness.begin();
  await store.enqueue([keyed('again')], { transaction });
  await swept(harness);
  await rollback();
  expect(await ask(harness, 'select number from hf.key_window')).toHaveLength(1);
  await swept(harness);
  expect(await ask(harness, 'select number from hf.key_window')).toEqual([]);
}

async function besideAck(harness: Harness): Promise<void> {
  const store = await swept(harness);
  await store.enqueue(['a', 'b', 'c', 'd', 'e', 'f'].map((key) => ({ ...keyed(key), maxAttempts: 1 })));
  const leases = await store.claim(CLAIM);
  await store.ack(leases.slice(0, 3));
  await ask(harness, 'update hf.lease set deadline_ms = 0');
  const { transaction, commit } = await harness.begin();
  await store.ack(leases.slice(3, 5), { transaction });
  await swept(harness, { retention: { completed: { count: 0 } } });
  await commit();
  expect((await store.queues())[0]?.counts).toMatchObject({ completed: 2, dead: 1, leased: 0 });
}

async function pastAck(harness: Harness): Promise<void> {
  const store = await swept(harness, { callTimeoutMs: 5000 });
  await store.enqueue([JOB, JOB, JOB, JOB]);
  const leases = await store.claim(CLAIM);
  await store.release(leases.slice(3));
  const { transaction, rollback } = await harness.begin();
  await store.ack(leases.slice(1, 2), { transaction });
  const results = ['ok', 'ok', 'ok', 'stale'];
  expect(await store.extend(leases.map(({ id, token }) => ({ id, token, leaseMs: 1000 })))).toEqual(results);
  expect(await store.note(leases.map(({ id, token }) => ({ id, token, progress: '1' })))).toEqual(results);
  await rollback();
  expect(await ask(harness, 'select number from hf.lease where lease_ms = 1000')).toHaveLength(2);
  expect(await ask(harness, 'select number from hf.note')).toHaveLength(3);
}

async function amongNotes(harness: Harness): Promise<void> {
  const store = await swept(harness);
  await store.enqueue([JOB]);
  const { id = '', token = '' } = (await store.claim(CLAIM))[0] ?? {};
  const calls = [1, 2, 3, 4, 5].flatMap((atMs) => [
    store.note([{ id, token, lines: [{ atMs, text: 'line' }] }]),
    store.extend([{ id, token, leaseMs: STORE_LIMITS.leaseMsMin }]),
  ]);
  await Promise.all(calls);
  expect(await ask(harness, 'select number from hf.lease where extensions = 5')).toHaveLength(1);
  expect((await store.job(id))?.attemptLog[0]?.lines).toHaveLength(5);
}

/** The query plan, and with it the rows that get locked, depends on the number of rows. */
async function besideNewJobs(harness: Harness, count: number): Promise<void> {
  const store = await swept(harness);
  const jobs = (name: string, delayMs = 0) =>
    Array.from({ length: count }, (_, index) => ({ ...keyed(`${name} ${index}`), name, delayMs, maxAttempts: 1 }));
  await store.enqueue([...jobs('leased'), keyed('acked')]);
  const leases = await store.claim({ ...CLAIM, limit: count + 1 });
  await store.enqueue([...jobs('due', HOUR_MS), ...jobs('late')]);
  await ask(harness, 'update hf.lease set deadline_ms = 0');
  await ask(harness, 'update hf.scheduled set run_at_ms = 0');
  await ask(harness, 'update hf.ready set expires_at_ms = 0');
  const { transaction, commit } = await harness.begin();
  await store.enqueue([keyed('new'), { ...JOB, delayMs: HOUR_MS }], { transaction });
  await store.ack(leases.slice(count), { transaction });
  await swept(harness);
  expect(await store.claim({ ...CLAIM, limit: count + 1 })).toHaveLength(count);
  await commit();
  expect((await store.queues())[0]?.counts).toMatchObject({ ready: 1, dead: count, cancelled: count });
}

async function besideReplace(harness: Harness, delayMs: number): Promise<void> {
  const store = await swept(harness);
  await store.enqueue([keyed('replaced'), { ...JOB, maxAttempts: 1 }]);
  const leases = await store.claim(CLAIM);
  await store.release(leases.slice(0, 1).map(({ id, token }) => ({ id, token, delayMs })));
  await store.enqueue([{ ...JOB, name: 'due', delayMs: HOUR_MS }]);
  await ask(harness, "update hf.scheduled set run_at_ms = 0 where name = 'due'");
  await ask(harness, 'update hf.lease set deadline_ms = 0');
  const { transaction, commit } = await harness.begin();
  await store.enqueue([keyed('replaced')], { transaction });
  await swept(harness);
  await commit();
  expect((await store.queues())[0]?.counts).toMatchObject({ ready: 2, scheduled: 0, dead: 1, leased: 0 });
  expect(await ask(harness, 'select outcome from hf.attempt')).toEqual([{ outcome: 'leaseExpired' }]);
}

async function manyEvents(harness: Harness): Promise<void> {
  await swept(harness);
  const rows = Array.from({ length: DELETE_BATCH_ROWS + 1 }, () => "(0, 'paused', 1)");
  await ask(harness, `insert into hf.event (at_ms, kind, queue_id) values ${rows.join(', ')}`);
  await swept(harness);
  expect(await ask(harness, 'select id from hf.event')).toEqual([]);
}

async function manyRequests(harness: Harness): Promise<void> {
  const options = { retention: { requestIds: { count: 1, ageMs: 48 * HOUR_MS } } };
  const store = await swept(harness, options);
  for (const requestId of ['a', 'b', 'c']) await store.enqueue([JOB], { requestId });
  await ask(harness, `update hf.request set at_ms = at_ms - ${47 * HOUR_MS}`);
  await ask(harness, `update hf.request set at_ms = at_ms - ${2 * HOUR_MS} where id = 'b'`);
  const rows = Array.from({ length: DELETE_BATCH_ROWS }, (_, index) => `('old ${index}', '', 0, 1, '')`);
  await ask(harness, `insert into hf.request (id, fingerprint, at_ms, jobs, answer) values ${rows.join(', ')}`);
  await swept(harness, options);
  expect(await ask(harness, 'select id from hf.request order by id')).toEqual([{ id: 'a' }, { id: 'c' }]);
}

async function reusedRequest(harness: Harness): Promise<void> {
  const store = await swept(harness, { retention: { requestIds: { ageMs: 2 * HOUR_MS } } });
  const anHourLater = async () => {
    await ask(harness, `update hf.request set at_ms = at_ms - ${HOUR_MS}`);
    return store.enqueue([JOB], { requestId: 'order' });
  };
  const first = await store.enqueue([JOB], { requestId: 'order' });
  expect(await anHourLater()).toEqual(first);
  expect(await anHourLater()).not.toEqual(first);
}
