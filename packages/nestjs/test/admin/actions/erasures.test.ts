import { afterEach, expect, it } from 'vitest';
import { type AdminApp, operator, startAdminApp } from '../admin-app.js';
import { addDeadJob, faultyStore } from '../test-store.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };

let app: AdminApp;
afterEach(() => app.close());

const erase = (body: object) => app.http.post(`${API}/erasures`).set(SAME_ORIGIN).send(body);

it('erases jobs by id, and records that in the audit trail', async () => {
  const { store } = faultyStore();
  app = await startAdminApp('express', { settings: { authorize: () => ({ role: 'admin', actor: 'ada' }) }, store });
  const ids = [await addDeadJob(store), await addDeadJob(store)];
  const [internal] = await store.enqueue([{ queue: 'holdfast.operation-runs', name: 'x', payload: '1', delayMs: 1e7 }]);
  for (const body of [{}, { ids: [] }, { filter: {} }]) await erase(body).expect(400);
  await erase({ ids: [ids[0], internal!.id] }).expect(403, /OWN_QUEUE/);

  const { body } = await erase({ ids: [ids[0]], reason: 'Request 7' }).expect(200);
  expect(body.outcome).toEqual({ matched: 1, done: 1, skipped: {}, spawned: 0 });
  expect(await store.jobStates(ids)).toEqual(['missing', 'dead']);
  expect((await app.http.get(`${API}/activity`)).body.entries).toMatchObject([
    { act: 'erase', actor: 'ada', reason: 'Request 7', status: 'done', target: { ids: [ids[0]] }, spawned: 0 },
  ]);
});

it('requires the admin role', async () => {
  const { store } = faultyStore();
  app = await startAdminApp('express', { settings: operator, store });
  const ids = [await addDeadJob(store)];
  await erase({ ids }).expect(403, /requires the admin role/);
  expect(await store.jobStates(ids)).toEqual(['dead']);
});
