import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type BulkOperation, StoreFullError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { startAdminApp } from '../admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const JOB = { queue: 'mail', name: 'send', payload: '{"diagnosis":"flu"}' };

/** Starts the admin API with an undo window of one hour. */
async function createHarness(more: HoldfastAdminSettings = {}) {
  const directory = await mkdtemp(join(tmpdir(), 'holdfast-operations-'));
  const store = await openLogStore({ directory });
  const person = { role: 'admin' as const, actor: 'ada' };
  const settings = { authorize: () => ({ ...person }), undoWindowMs: 3_600_000, ...more };
  const app = await startAdminApp('express', { settings, store });
  onTestFinished(async () => {
    await app.close();
    await store.close();
    await rm(directory, { recursive: true, force: true });
  });
  const get = async (path: string) => (await app.http.get(`${API}/${path}`)).body;
  const post = async (path: string, body = {}) =>
    (await app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body)).body;
  const ids = (await store.enqueue([JOB, JOB])).map(({ id }) => id);
  const plan = async (kind: string, named = ids): Promise<string> =>
    (await post('bulk/plans', { act: { kind }, selection: { ids: named } })).planId;
  const begin = async (planId: string, ratePerSecond = 10_000): Promise<string> =>
    (await post('bulk/operations', { planId, ratePerSecond, reason: 'old' })).operation.id;
  const done = (id: string): Promise<BulkOperation> =>
    vi.waitFor(async () => {
      const { operation } = await get(`bulk/operations/${id}`);
      expect(operation.status).toBe('done');
      return operation;
    }, 20_000);
  return { store, person, ids, get, post, plan, begin, done };
}

it('records who pauses, resumes and aborts an operation, but not rejected requests', async () => {
  const { person, get, post, plan, begin } = await createHarness();
  const operation = await begin(await plan('remove'));
  person.actor = 'bob';
  for (const command of ['pause', 'resume', 'abort', 'resume']) await post(`bulk/operations/${operation}/${command}`);
  const byBob = { actor: 'bob', role: 'admin', status: 'done', target: { operation } };
  expect((await get('activity')).entries).toMatchObject([
    { act: 'bulk abort', ...byBob },
    { act: 'bulk resume', ...byBob },
    { act: 'bulk pause', ...byBob },
    { act: 'bulk remove', actor: 'ada' },
  ]);
});

it('records an undone deletion as aborted, and not its jobs as skipped', async () => {
  const { get, post, plan, begin } = await createHarness({ undoWindowMs: 500 });
  await post(`bulk/operations/${await begin(await plan('remove'))}/abort`);
  await expect
    .poll(async () => (await get('activity')).entries[1])
    .toMatchObject({ act: 'bulk remove', status: 'done', aborted: true, outcome: { matched: 0, done: 0 } });
});

it('honours an abort that arrives during a resume', async () => {
  const { store, get, post, plan, begin } = await createHarness();
  const operation = `bulk/operations/${await begin(await plan('remove'))}`;
  const commit = store.commit.bind(store);
  let aborted: Promise<unknown> | undefined;
  // Delays the resume's audit entry, after it has checked for an abort.
  vi.spyOn(store, 'commit').mockImplementationOnce(async (change) => {
    aborted = post(`${operation}/abort`);
    // An abort that is waiting for the resume cannot be observed, hence the timeout.
    await Promise.race([aborted, delay(200)]);
    return commit(change);
  });
  await post(`${operation}/resume`);
  expect(await aborted).toMatchObject({ operation: { status: 'aborted' } });
  expect((await get(operation)).operation.status).toBe('aborted');
});

it('runs an operation on a full store that accepts only essential commits and enqueues with a request id', async () => {
  const { store, get, plan, begin, done } = await createHarness();
  const enqueue = store.enqueue.bind(store);
  vi.spyOn(store, 'enqueue').mockImplementation((jobs, options) =>
    options?.requestId === undefined ? Promise.reject(new StoreFullError('data/queue', 0)) : enqueue(jobs, options),
  );
  const commit = store.commit.bind(store);
  vi.spyOn(store, 'commit').mockImplementation((change) =>
    change.essential ? commit(change) : Promise.reject(new StoreFullError('data/queue', 0)),
  );
  expect(await done(await begin(await plan('cancel')))).toMatchObject({ planned: 2, done: 2 });
  expect((await get('activity')).entries).toMatchObject([{ act: 'bulk cancel' }]);
});

it('explains what to do when the store is too full to start a removal', async () => {
  const { store, post, plan } = await createHarness();
  const planId = await plan('remove');
  vi.spyOn(store, 'commit').mockRejectedValue(new StoreFullError('data/queue', 4711));
  const rejected = await post('bulk/operations', { planId, reason: 'full' });
  expect(rejected).toMatchObject({ status: 507, code: 'STORE_FULL' });
  expect(rejected.detail).toMatch(
    /^The operation was not started: the disk at data\/queue is too full.*enlarge the disk/,
  );
});

it('performs a single action when the store is too full for its audit entry', async () => {
  const { store, ids, get, post } = await createHarness();
  vi.spyOn(store, 'commit').mockRejectedValue(new StoreFullError('data/queue', 0));
  expect(await post(`jobs/${ids[0]}/actions/cancel`)).toMatchObject({ job: { state: 'cancelled' } });
  expect((await get('activity')).entries).toEqual([]);
});

it('does not redrive internal jobs', async () => {
  const { store, post, plan, begin } = await createHarness();
  const rejected = { status: 403, code: 'OWN_QUEUE' };
  expect(await post('redrives', { allDead: { queue: 'holdfast.activity' } })).toMatchObject(rejected);
  await begin(await plan('remove'));
  const { rows } = await store.browse({ queue: 'holdfast.operation-runs' }, { limit: 1 });
  expect(await post('redrives', { ids: [rows[0]?.id] })).toMatchObject(rejected);
});

it('skips a planned job that has started running since', async () => {
  const { store, plan, begin, done } = await createHarness();
  const planId = await plan('cancel');
  await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' });
  expect(await done(await begin(planId))).toMatchObject({ planned: 2, done: 1, skipped: { leased: 1 } });
});

it('counts a job once if a plan lists it twice, even across batches', async () => {
  const { ids, plan, begin, done } = await createHarness();
  const operation = await done(await begin(await plan('cancel', [...ids, ...ids]), 10));
  expect([operation.planned, operation.done, operation.skipped]).toEqual([2, 2, {}]);
});

it('lists an unfinished operation however many came after it', async () => {
  const { person, get, plan, begin, done } = await createHarness();
  const waiting = await begin(await plan('remove'));
  const planId = await plan('cancel');
  await done(await begin(planId));
  const later: string[] = [];
  while (later.length < 100) {
    // A new actor each time, to avoid the rate limit.
    person.actor = `person ${later.length}`;
    later.unshift(await begin(planId));
  }
  const operations: BulkOperation[] = (await get('bulk/operations')).operations;
  expect(operations.map(({ id }) => id)).toEqual([...later, waiting]);
}, 60_000);

it('rejects payload searches when a redact function is set', async () => {
  const { get, post } = await createHarness({ redact: (job) => ({ ...job, payload: '{}' }) });
  const rejected = { status: 400, code: 'FIELD_REDACTED' };
  expect(await get('jobs?payloadPath=diagnosis&payloadValue=flu')).toMatchObject(rejected);
  const selection = { filter: { payload: { path: 'diagnosis', value: 'flu' } } };
  expect(await post('bulk/plans', { act: { kind: 'cancel' }, selection })).toMatchObject(rejected);
  expect((await get('jobs?name=send')).rows).toHaveLength(2);
});

it('rejects a plan from before a failover, unless its operation has survived', async () => {
  const { store, get, post, plan, begin, done } = await createHarness();
  const request = { planId: await plan('remove'), reason: 'old', requestId: 'first' };
  const { operation } = await post('bulk/operations', request);
  const maxPlanAgeMs = vi.fn(async () => 0);
  Object.assign(store, { maxPlanAgeMs });
  expect(await post('bulk/operations', { ...request, requestId: 'second' })).toMatchObject({ code: 'PLAN_EXPIRED' });
  expect(await post('bulk/operations', request)).toMatchObject({ operation: { id: operation.id } });
  expect((await get('bulk/operations')).operations).toHaveLength(1);
  maxPlanAgeMs.mockResolvedValue(60_000);
  expect(await done(await begin(await plan('cancel')))).toMatchObject({ done: 2 });
});
