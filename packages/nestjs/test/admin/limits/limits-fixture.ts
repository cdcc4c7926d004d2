import type { AdminRole, JobResponse, JobStore, NewJob } from '@holdfast/contract';
import { Limits } from '@holdfast/core';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { onTestFinished } from 'vitest';
import { type Platform, startAdminApp } from '../admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };

export const BY = { actor: 'app' };

/** The admin API over a memory store with the queue `sync`. Both follow one virtual clock. */
export async function start(platform: Platform = 'express', wrap = (store: JobStore) => store) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const faults = new FaultInjector<JobStore>(store);
  const user: { role: AdminRole; actor: string } = { role: 'operator', actor: 'olga' };
  const app = await startAdminApp(platform, {
    store: wrap(faults.store),
    settings: { authorize: () => user },
    now: () => clock.now(),
    monotonicMs: () => clock.monotonicMs(),
  });
  onTestFinished(() => app.close());
  const get = (path: string) => app.http.get(`${API}/${path}`);
  const claim = (names?: string[]) =>
    store.claim({ queues: ['sync'], limit: 1, leaseMs: 3_600_000, worker: `w${names ?? ''}`, ...(names && { names }) });
  return {
    ...{ clock, store, faults, user, get, claim },
    limits: new Limits(store),
    post: (path: string, body: object) => app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body),
    add: async (job: Partial<NewJob> = {}) =>
      (await store.enqueue([{ queue: 'sync', name: 'push', payload: '{}', ...job }]))[0]!.id,
    why: async (id: string) => ((await get(`jobs/${id}`).expect(200)).body as JobResponse).why!,
    async killNext() {
      const [job] = await claim();
      // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
      await store.fail([{ id: job!.id, token: job!.token, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
    },
  };
}
