import type { JobStore, StoreEvent } from '@holdfast/contract';
import { expect, vi } from 'vitest';
import type { SqlStoreHarness } from './harness.js';

const WITHIN = { timeout: 20_000, interval: 20 };
/** Such a process has no background work that could notice a failover before its next call does. */
const PASSIVE = { session: false, sweepMs: 60_000 };
const JOBS = 20;

/** Replaces the database behind the harness's URL with an earlier copy. */
export interface Rewind {
  /** Whatever is committed after this will be lost. */
  copy(): Promise<unknown>;
  replace(): Promise<unknown>;
}

const job = (queue: string) => ({ queue, name: 'send', payload: '{}' });
const claim = (store: JobStore, queue: string) =>
  store.claim({ queues: [queue], limit: 100, leaseMs: 120_000, worker: 'worker' });
const reconnected = (store: JobStore) => vi.waitFor(() => store.queues(), WITHIN);

async function enqueueEach(stores: readonly JobStore[]): Promise<string[]> {
  const jobs = Array.from({ length: JOBS }, () => job('mail'));
  return (await Promise.all(stores.map((store) => store.enqueue(jobs)))).flat().map(({ id }) => id);
}

/** Checks the processes that keep running while the database loses its latest commits, and one that starts later. */
export async function checkFailover<Transaction>(harness: SqlStoreHarness<Transaction>, rewind: Rewind): Promise<void> {
  const stores = [await harness.open(PASSIVE), await harness.open(PASSIVE)] as const;
  const [store, other] = stores;
  const [survivor] = await store.enqueue([job('mail')]);
  await rewind.copy();
  const lostIds = await enqueueEach(stores);
  const lostLeases = await claim(store, 'mail');
  await store.enqueue([job('lost')]);
  const lostProcess = await (await harness.open(PASSIVE)).storage();
  expect(await store.maxPlanAgeMs?.()).toBe(Number.POSITIVE_INFINITY);
  const plannedAtMs = Date.now();
  await rewind.replace();
  await Promise.all(stores.map(reconnected));

  // The first call is in an application's transaction, which must not block the others or undo the skip.
  const open = await harness.begin();
  const [rolledBack] = await store.enqueue([job('mail')], { transaction: open.transaction });
  const ids = [rolledBack!.id, ...(await enqueueEach(stores))];
  await open.rollback();
  ids.push(...(await enqueueEach(stores)));
  expect(new Set([...lostIds, ...ids]).size).toBe(lostIds.length + ids.length);

  const leases = await claim(other, 'mail');
  expect(leases.map(({ id }) => id).sort()).toEqual([survivor!.id, ...ids.slice(1)].sort());
  expect(leases.filter(({ token }) => token <= lostLeases.at(-1)!.token)).toEqual([]);
  await store.ack(lostLeases);
  for (const { id } of leases) expect(await store.job(id)).toMatchObject({ state: 'leased' });
  await other.ack(leases);
  for (const { id } of leases) expect(await store.job(id)).toMatchObject({ state: 'completed' });

  await other.enqueue([job('new')]);
  const [again] = await store.enqueue([job('lost')]);
  expect(await claim(other, 'lost')).toMatchObject([{ id: again!.id }]);
  const maxPlanAgeMs = await store.maxPlanAgeMs?.();
  expect(maxPlanAgeMs).toBeGreaterThanOrEqual(0);
  expect(maxPlanAgeMs).toBeLessThan(Date.now() - plannedAtMs);
  const started = await harness.open();
  expect((await started.storage()).recovery?.epoch).toBeGreaterThan(lostProcess.recovery!.epoch);
  await started.close();
}

/** Checks that a process that only claims and listens drops its queue ids and its position among the events. */
export async function checkFailoverOfWorker<Transaction>(
  harness: SqlStoreHarness<Transaction>,
  rewind: Rewind,
): Promise<void> {
  const worker = await harness.open({ session: false, sweepMs: 100 });
  const events: StoreEvent[] = [];
  const listening = (async () => {
    for await (const event of worker.events()) events.push(event);
  })();
  const received = (event: object) =>
    vi.waitFor(() => expect(events).toContainEqual(expect.objectContaining(event)), WITHIN);
  await rewind.copy();
  for (const queue of ['first', 'second', 'lost']) await worker.enqueue([job(queue)]);
  await received({ kind: 'enqueued', queue: 'lost' });
  await rewind.replace();
  await received({ kind: 'gap' });
  await (await harness.open()).enqueue([job('lost'), job('lost')]);
  await received({ kind: 'enqueued', count: 2 });
  expect(await claim(worker, 'lost')).toHaveLength(2);
  await worker.close();
  await listening;
}
