import type { ActivityEntry, BulkOperation, JobStore } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { temporaryDirectory } from '../../temporary-directory.js';
import { startAdminApp } from '../admin-app.js';
import { moveRecordsToJobs } from '../test-store.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const JOB = { queue: 'mail', name: 'send', payload: '{}' };

type Server = Awaited<ReturnType<typeof serve>>;

async function serve(store: JobStore, now: () => number) {
  const settings = {
    authorize: () => ({ role: 'admin' as const, actor: 'ada' }),
    undoWindowMs: 3_600_000,
    allowClone: true,
  };
  const app = await startAdminApp('express', { settings, store, now });
  onTestFinished(() => app.close());
  return {
    http: app.http,
    get: async (path: string) => (await app.http.get(`${API}/${path}`).expect(200)).body,
    post: async (path: string, body = {}) => (await app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body)).body,
  };
}

async function startServer() {
  const store = await openLogStore({ directory: temporaryDirectory() });
  onTestFinished(() => store.close());
  const ids = (await store.enqueue(Array.from({ length: 20 }, () => JOB))).map(({ id }) => id);
  let nowMs = Date.now();
  const now = () => nowMs++;
  return { store, ids, server: await serve(store, now) };
}

async function startBody(server: Server, kind: string, ids: readonly string[]) {
  const { planId } = await server.post('bulk/plans', { act: { kind }, selection: { ids } });
  return { planId, reason: 'a test', ratePerSecond: 20 };
}

function reached(server: Server, id: string, status: BulkOperation['status']): Promise<BulkOperation> {
  return vi.waitFor(async () => {
    const { operation } = await server.get(`bulk/operations/${id}`);
    expect(operation.status).toBe(status);
    return operation;
  }, 20_000);
}

async function pausedQueues(server: Server, cursor?: string): Promise<unknown[]> {
  const query = new URLSearchParams({ limit: '2', ...(cursor === undefined ? {} : { cursor }) });
  const { entries, next } = await server.get(`activity?${query}`);
  const queues = entries.map(({ target }: ActivityEntry) => target.queue);
  return next === undefined ? queues : [...queues, ...(await pausedQueues(server, next))];
}

it('resumes and finishes an operation that was stored as jobs, and records its outcome', async () => {
  const { store, server, ids } = await startServer();
  await server.post('bulk/operations', await startBody(server, 'remove', ids));
  const [id] = await moveRecordsToJobs(store, { startsAtMs: 0, status: 'paused', requested: undefined });
  await server.post(`bulk/operations/${id}/resume`);
  expect(await reached(server, id, 'done')).toMatchObject({ done: ids.length });
  await vi.waitFor(async () =>
    expect((await server.get('activity')).entries).toMatchObject([
      { act: 'bulk resume' },
      { act: 'bulk remove', status: 'done' },
    ]),
  );
}, 30_000);

it('lists the audit entries of both formats in one order', async () => {
  const { store, server } = await startServer();
  for (let index = 0; index < 7; index++) {
    await server.post('queues/pause', { queue: `q${index}` });
    if (index === 3) await moveRecordsToJobs(store);
  }
  expect(await pausedQueues(server)).toEqual(['q6', 'q5', 'q4', 'q3', 'q2', 'q1', 'q0']);
  for (const cursor of ['nonsense', 'a.eA.', 'a..eA', 'a.']) {
    const { body } = await server.http.get(`${API}/activity?cursor=${cursor}`);
    expect([cursor, body.code]).toEqual([cursor, 'CURSOR_INVALID']);
  }
});

it('lists the operations of both formats in one order, and aborts either', async () => {
  const { store, server, ids } = await startServer();
  const body = await startBody(server, 'remove', ids);
  await server.post('bulk/operations', body);
  const started = await moveRecordsToJobs(store);
  started.unshift((await server.post('bulk/operations', body)).operation.id);
  for (const id of started) await server.post(`bulk/operations/${id}/abort`);
  expect((await server.get('bulk/operations')).operations).toMatchObject(
    started.map((id) => ({ id, status: 'aborted' })),
  );
});

it('recognizes a repeated request whose first attempt was stored as jobs', async () => {
  const { store, server, ids } = await startServer();
  const start = { ...(await startBody(server, 'remove', ids)), requestId: 'r-1' };
  const { operation } = await server.post('bulk/operations', start);
  const clone = () => server.post(`jobs/${ids[0]}/actions/clone`, { requestId: 'r-2' });
  const copy = await clone();
  const [id] = await moveRecordsToJobs(store);
  expect((await server.post('bulk/operations', start)).operation).toEqual({ ...operation, id });
  expect(await server.post('bulk/operations', { ...start, reason: 'other' })).toMatchObject({
    code: 'REQUEST_MISMATCH',
  });
  expect(await clone()).toMatchObject({ id: copy.id });
  expect((await server.get('activity')).entries).toMatchObject([{ act: 'clone' }, { act: 'bulk remove' }]);
});
