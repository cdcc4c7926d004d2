import { setTimeout as delay } from 'node:timers/promises';
import type { JobStore, LeasedJob, LimitScope, NewJob } from '@holdfast/contract';
import { Limits } from '@holdfast/core';
import { expect } from 'vitest';

const HOUR_MS = 3_600_000;
const BY = { actor: 'olga' };
const ERROR = { class: 'Error', message: 'no' };
export const TENANT = `a/\u0000\u001b[2J'"\\ % \u{1f600}`;
/** When it is replaced, its start time precedes its enqueue. */
const CAPPED = job('capped', { dedupe: { key: 'k', onConflict: 'debounce', delayMsMax: 1 } });
const SCOPES: readonly LimitScope[] = [
  { kind: 'queue', queue: 'sync' },
  { kind: 'group', queue: 'sync', group: TENANT },
  { kind: 'limiter', limiter: 'crm' },
  { kind: 'limiter', limiter: 'mailer', group: TENANT },
  { kind: 'queue', queue: 'held' },
  { kind: 'group', queue: 'ordered', group: 'a' },
];

/** Creates limits with starts and holds, a reordered group, a debounced job and a follower. Leaves no job leased. */
export async function createSampleLimits(store: JobStore): Promise<void> {
  const rate = { max: 100, perMs: HOUR_MS };
  await new Limits(store).declare({
    limiters: { crm: { rate }, mailer: { rate, perGroup: true } },
    queues: {
      sync: { limits: { rate, limiters: ['crm', 'mailer'] }, groups: { rate } },
      ordered: { groups: { ordered: true, onDead: 'continue' } },
    },
  });
  await store.enqueue([job('sync', { group: TENANT, cost: 7 }), job('sync', { group: TENANT }), job('held')]);
  await store.ack([await one(store, 'sync')]);
  for (const queue of ['sync', 'held'])
    await store.release([{ ...(await one(store, queue)), hold: { forMs: HOUR_MS } }]);

  await store.enqueue(['redriven', 'next'].map((payload) => job('ordered', { group: 'a', payload })));
  const dying = await one(store, 'ordered');
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...dying, error: ERROR, then: 'dead' }]);
  await store.redrive({ ids: [dying.id] }, BY);

  await store.enqueue([CAPPED, debounced('waits', HOUR_MS), debounced('follows', 0)]);
  const running = await one(store, 'debounced');
  await store.enqueue([debounced('follows', 0)]);
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  await store.fail([{ ...running, error: ERROR, then: { retryInMs: HOUR_MS } }]);
  await delay(5);
  await store.enqueue([CAPPED]);
}

/** The usage of the sample's scopes. */
export async function usageOf(store: JobStore): Promise<unknown> {
  const { usage } = await store.limitUsage(SCOPES);
  expect(usage.filter(({ starts, heldUntilMs }) => starts.length > 0 || heldUntilMs !== undefined)).toHaveLength(5);
  return usage;
}

/** Checks the state that no query shows, by using it. */
export async function expectSampleLimitsWork(store: JobStore): Promise<void> {
  expect(await claim(store, ['sync', 'held', 'ordered', 'debounced'])).toMatchObject([{ payload: 'next' }]);
  const { rows } = await store.browse({ queue: 'debounced' }, { limit: 3 });
  const [follower, followed, waiting] = rows;
  await store.enqueue([debounced('waits', 5 * HOUR_MS)]);
  expect((await store.job(waiting!.id))?.runAtMs).toBe(waiting!.enqueuedAtMs + 2 * HOUR_MS);
  await store.cancel({ ids: [followed!.id] }, BY);
  expect(await claim(store, ['debounced'], 10_000)).toMatchObject([{ id: follower!.id }]);
}

function job(queue: string, more: Partial<NewJob> = {}): NewJob {
  return { queue, name: 'n', payload: '1', ...more };
}

function debounced(key: string, delayMs: number): NewJob {
  return job('debounced', { delayMs, dedupe: { key, onConflict: 'debounce', delayMsMax: 2 * HOUR_MS } });
}

function claim(store: JobStore, queues: readonly string[], waitMs = 0, limit = 10): Promise<LeasedJob[]> {
  return store.claim({ queues, limit, waitMs, leaseMs: 60_000, worker: 'w' });
}

async function one(store: JobStore, queue: string): Promise<Pick<LeasedJob, 'id' | 'token'>> {
  const [leased] = await claim(store, [queue], 10_000, 1);
  if (leased === undefined) throw new Error(`Nothing was leased from ${queue}.`);
  return { id: leased.id, token: leased.token };
}
