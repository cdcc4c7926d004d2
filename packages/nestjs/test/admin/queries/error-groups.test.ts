import type { BulkOperation, JobError, JobStore } from '@holdfast/contract';
import { errorKind, errorKindAs } from '@holdfast/contract/internal';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryDirectory } from '../../temporary-directory.js';
import { startAdminApp } from '../admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const UNAVAILABLE = { class: 'Error', message: 'HTTP 503 for order 17, token=hunter2\nbody' };
const NOT_FOUND = { class: 'Error', message: 'HTTP 404 for order 18, token=hunter2' };

/** A custom store may have no samples left for a group. */
function withoutSamples(store: JobStore): JobStore {
  const deadGroups = store.deadGroups!.bind(store);
  store.deadGroups = async (...request) => {
    const page = await deadGroups(...request);
    return { ...page, groups: page.groups.map((group) => (group.count > 1 ? { ...group, samples: [] } : group)) };
  };
  return store;
}

/** An admin API over a log store with one dead job for each error. */
async function startWithDead(errors: readonly JobError[], view = (store: JobStore) => store) {
  const store = await openLogStore({ directory: temporaryDirectory() });
  const app = await startAdminApp('express', {
    store: view(store),
    settings: { authorize: () => ({ role: 'admin', actor: 'ada' }), undoWindowMs: 0 },
  });
  onTestFinished(() => app.close().then(() => store.close()));
  await store.enqueue(errors.map(() => ({ queue: 'hooks', name: 'post', payload: '{}' })));
  const jobs = await store.claim({ queues: ['hooks'], limit: errors.length, leaseMs: 60_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract.
  await store.fail(jobs.map(({ id, token }, index) => ({ id, token, error: errors[index]!, then: 'dead' })));
  const get = async (path: string) => (await app.http.get(`${API}/${path}`).expect(200)).body;
  const post = async (path: string, body: object) =>
    (await app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body)).body;
  const operate = async (kind: string, filter: object): Promise<BulkOperation> => {
    const { planId } = await post('bulk/plans', { act: { kind }, selection: { filter } });
    const { id } = (await post('bulk/operations', { planId, reason: 'fixed' })).operation;
    return vi.waitFor(async () => {
      const { operation } = await get(`bulk/operations/${id}`);
      expect(operation.status).toBe('done');
      return operation;
    }, 20_000);
  };
  return { store, ids: jobs.map(({ id }) => id), get, operate };
}

it('shows a real, redacted message for each group, also when its samples are gone', async () => {
  const { store, ids, get } = await startWithDead([NOT_FOUND, ...Array<JobError>(7).fill(UNAVAILABLE)], withoutSamples);
  await store.remove({ ids: ids.slice(3) }, { actor: 'ada' });
  const { groups } = await get('dead/groups');
  expect(groups).toMatchObject([
    { samples: [], example: { message: 'HTTP 503 for order 17, token=[redacted]', representative: true } },
    { example: { id: ids[0], message: 'HTTP 404 for order 18, token=[redacted]' } },
  ]);
});

it('counts the other jobs that died of the error of a dead or retrying job', async () => {
  const { store, ids, get } = await startWithDead([NOT_FOUND, UNAVAILABLE, UNAVAILABLE]);
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
  const [{ id, token }] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' });
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract.
  await store.fail([{ id, token, error: UNAVAILABLE, then: { retryInMs: 60_000 } }]);
  const { fingerprint } = errorKind(UNAVAILABLE);
  expect((await get(`jobs/${ids[0]}`)).sameError).toBeUndefined();
  expect((await get(`jobs/${ids[1]}`)).sameError).toEqual({ fingerprint, otherJobs: 1 });
  expect((await get(`jobs/${id}`)).sameError).toEqual({ fingerprint, otherJobs: 2 });
  await store.cancel({ ids: [id] }, { actor: 'ada' });
  expect((await get(`jobs/${id}`)).sameError).toBeUndefined();
});

it('scans for an example again only after the group has changed', async () => {
  const { store, ids, get } = await startWithDead(Array<JobError>(7).fill(UNAVAILABLE), withoutSamples);
  await store.remove({ ids: ids.slice(2) }, { actor: 'ada' });
  const exampleId = async () => (await get('dead/groups?text=order')).groups[0].example.id;
  const first = await exampleId();
  const browse = vi.spyOn(store, 'browse');
  expect(await exampleId()).toBe(first);
  expect(browse).not.toHaveBeenCalled();
  await store.remove({ ids: [first] }, { actor: 'ada' });
  expect(await exampleId()).not.toBe(first);
});

it('reads only the jobs of one page to filter by a class that no rule can hide', async () => {
  const { store, get } = await startWithDead([NOT_FOUND, UNAVAILABLE]);
  const read = vi.spyOn(store, 'job');
  expect((await get('dead/groups?errorClass=Error&limit=1')).total.value).toBe(2);
  expect(read).toHaveBeenCalledOnce();
});

it('retries one status code only, and names the error in the operation and the audit trail', async () => {
  const { get, operate } = await startWithDead([NOT_FOUND, UNAVAILABLE, UNAVAILABLE]);
  const errorLabel = 'Error: HTTP 503 for order <number>, token=[redacted]';
  const filter = { state: 'dead', errorFingerprint: errorKind(UNAVAILABLE).fingerprint };
  expect(await operate('redrive', filter)).toMatchObject({ done: 2, errorLabel });
  expect((await get('activity')).entries).toMatchObject([{ target: { errorLabel } }]);
  expect((await get('dead/groups')).groups).toMatchObject([{ count: 1 }]);
});

it.each(['redrive', 'remove'] as const)('counts the jobs of a %s batch whose result was lost', async (kind) => {
  const { store, operate } = await startWithDead(Array<JobError>(12).fill(UNAVAILABLE));
  const apply = store[kind].bind(store);
  vi.spyOn(store, kind).mockImplementationOnce(async (...call) => {
    await apply(...call);
    throw new Error('The connection was lost.');
  });
  const { done, skipped } = await operate(kind, { state: 'dead' });
  expect({ done, skipped }).toEqual({ done: 12, skipped: {} });
});

it('finishes an operation that was stored with a fingerprint that ignores codes', async () => {
  const { store, operate } = await startWithDead([NOT_FOUND, UNAVAILABLE, { class: 'Error', message: 'other' }]);
  const { fingerprint } = errorKind(UNAVAILABLE);
  storeNotesInOlderFormat(store, fingerprint);
  expect(await operate('redrive', { state: 'dead', errorFingerprint: fingerprint })).toMatchObject({ done: 2 });
  expect(await store.queues(['hooks'])).toMatchObject([{ counts: { ready: 2, dead: 1 } }]);
});

const inStep = (step: string, cause = 'down') => ({ class: 'Error', message: `The step "${step}" failed: ${cause}` });

it('retries the deaths of one step only', async () => {
  const { get, operate } = await startWithDead([inStep('charge'), inStep('notify')]);
  const filter = { state: 'dead', errorFingerprint: errorKind(inStep('notify')).fingerprint };
  expect(await operate('redrive', filter)).toMatchObject({
    done: 1,
    errorLabel: 'Error: The step "notify" failed: down',
  });
  expect((await get('dead/groups?text=charge')).groups).toMatchObject([{ count: 1 }]);
});

it('finishes an operation whose fingerprint ignores steps, without adding other codes', async () => {
  const errors = [inStep('charge', '17'), inStep('notify', '18'), inStep('charge', '503')];
  const { store, operate } = await startWithDead(errors);
  const { fingerprint } = errorKind(errors[0]!);
  storeNotesInOlderFormat(store, fingerprint, 2);
  expect(await operate('redrive', { state: 'dead', errorFingerprint: fingerprint })).toMatchObject({ done: 2 });
});

it('marks a group as mixed if it was stored without regard to steps', async () => {
  const { store, get } = await startWithDead([inStep('charge')]);
  const page = await store.deadGroups({}, { limit: 1 });
  const stored = errorKind({ class: 'Error', message: 'The step <text> failed: down' });
  vi.spyOn(store, 'deadGroups').mockResolvedValue({ ...page, groups: [{ ...page.groups[0]!, ...stored }] });
  expect((await get('dead/groups')).groups).toMatchObject([{ ...stored, example: { representative: false } }]);
});

const NO_ADA = { class: 'Error', message: 'No cus_NffrFeUfNV2Hib' };
const NO_BOB = { class: 'Error', message: 'No cus_QXgLpwZrKdTbvm' };

it.each(['redrive', 'remove'])('limits a stored %s to its own jobs after their group was merged', async (kind) => {
  const { store, ids, operate } = await startWithDead([NO_ADA, NO_BOB, NO_ADA]);
  const { fingerprint } = errorKind(NO_ADA);
  storeNotesInOlderFormat(store, fingerprint, 3, errorKindAs('1-', NO_ADA).fingerprint);
  expect(await operate(kind, { state: 'dead', errorFingerprint: fingerprint })).toMatchObject({ done: 2 });
  expect((await store.deadGroups({}, { limit: 2 })).groups).toMatchObject([{ samples: [ids[1]] }]);
});

it.each([
  ['split', "Can't bill Ada's card", "Can't find Ada's card", "Can't bill Ada's bank"],
  ['merged', ...['a1', 'a2', '1a'].map((end) => `No cus_NffrFeUfNV2Hib in req_${'f'.repeat(30)}${end}`)],
])('finishes a retry that 0.3.0 stored, after its group was %s', async (_, ...messages) => {
  const errors = messages.map((message) => ({ class: 'Error', message }));
  const { store, ids, operate } = await startWithDead(errors);
  const { fingerprint } = errorKind(errors[0]!);
  storeNotesInOlderFormat(store, fingerprint, 4, errorKindAs('2-', errors[0]!).fingerprint);
  expect(await operate('redrive', { state: 'dead', errorFingerprint: fingerprint })).toMatchObject({ done: 2 });
  expect((await store.deadGroups({}, { limit: 2 })).groups).toMatchObject([{ samples: [ids[2]] }]);
});

it('keeps the message of a group that was stored for one id', async () => {
  const { store, get } = await startWithDead([NO_ADA]);
  const page = await store.deadGroups({}, { limit: 1 });
  const groups = [page.groups[0]!, { ...page.groups[0]!, ...errorKindAs('1-', NO_ADA) }];
  vi.spyOn(store, 'deadGroups').mockResolvedValue({ ...page, groups });
  expect((await get('dead/groups')).groups).toMatchObject([
    { message: 'No cus_<id>' },
    { message: 'No cus_NffrFeUfNV<number>Hib', example: { representative: true } },
  ]);
});

function storeNotesInOlderFormat(
  store: JobStore,
  fingerprint: string,
  format?: number,
  base = fingerprint.slice(0, fingerprint.lastIndexOf('-')),
): void {
  const commit = store.commit.bind(store);
  vi.spyOn(store, 'commit').mockImplementation((change, options) => {
    const writes = change.writes.map((write) => {
      if (!write.value?.includes('"status":"waiting"')) return write;
      const { key, value } = JSON.parse(write.value.replaceAll(fingerprint, base));
      return { ...write, value: JSON.stringify({ key, value: { ...value, format } }) };
    });
    return commit({ ...change, writes }, options);
  });
}
