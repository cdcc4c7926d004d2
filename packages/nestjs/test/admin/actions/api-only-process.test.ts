import 'reflect-metadata';
import { setTimeout as delay } from 'node:timers/promises';
import type { JobStore } from '@holdfast/contract';
import supertest from 'supertest';
import { expect, it, vi } from 'vitest';
import { HoldfastAdminModule } from '../../../src/admin/admin.module.js';
import { HOLDFAST_STORE } from '../../../src/holdfast.tokens.js';
import { startApp } from '../../start-app.js';
import { temporaryDirectory } from '../../temporary-directory.js';
import { operator } from '../admin-app.js';

const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const JOBS = 40;
/** Longer than the interval between two batches. */
const HOOK_MS = 300;

it('runs bulk operations with workers: false, but not during lifecycle hooks', async () => {
  const cancelledDuringHooks: number[] = [];
  const cancelled = async (store: JobStore) => (await store.queues(['mail']))[0]?.counts.cancelled ?? 0;
  const slowHook = (store: JobStore) => async () => {
    const before = await cancelled(store);
    await delay(HOOK_MS);
    cancelledDuringHooks.push((await cancelled(store)) - before);
  };
  const hooks = (name: string) => ({
    imports: [HoldfastAdminModule.forRoot({ path: '/ops', ...operator })],
    providers: [
      { provide: name, inject: [HOLDFAST_STORE], useFactory: (store: JobStore) => ({ [name]: slowHook(store) }) },
    ],
  });

  const directory = temporaryDirectory();
  const first = await startApp(hooks('onModuleDestroy'), { workers: false, directory });
  const store = first.app.get<JobStore>(HOLDFAST_STORE);
  await store.enqueue(Array.from({ length: JOBS }, () => ({ queue: 'mail', name: 'send', payload: '{}' })));
  const post = async (path: string, body: object) =>
    (await supertest(first.app.getHttpServer()).post(`/ops/api/v1/bulk/${path}`).set(SAME_ORIGIN).send(body)).body;
  const { planId } = await post('plans', { act: { kind: 'cancel' }, selection: { filter: { queue: 'mail' } } });
  await post('operations', { planId, ratePerSecond: 50 });
  await vi.waitFor(async () => expect(await cancelled(store)).toBeGreaterThan(0), 20_000);
  await first.app.close();

  const { app } = await startApp(hooks('onApplicationBootstrap'), { workers: false, directory });
  await vi.waitFor(async () => expect(await cancelled(app.get(HOLDFAST_STORE))).toBe(JOBS), 20_000);
  expect(cancelledDuringHooks).toEqual([0, 0]);
});
