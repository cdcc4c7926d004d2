import { type FlowContext, Flows, type Job, Queue, startWorker } from '@holdfast/core';
import { expect, vi } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from '../suites/harness.js';
import { countJobs, expectNoNotices } from './deployment.js';
import { diamond, sumOfDependencies } from './diamond.js';

const QUEUE = 'sums';
const CLAIM = { queues: [QUEUE], limit: 10, leaseMs: 60_000, worker: 'test' };
const WITHIN = { timeout: 20_000, interval: 10 };

export function exerciseFlowTransactions<Transaction>(databaseTest: DatabaseTest<Transaction>): void {
  databaseTest('a flow in a transaction exists only after the commit, and blocks no other flow', commitAndRollBack);
  databaseTest('a repeated request returns the first flow, and leaves the transaction usable', repeatRequest);
  databaseTest('an ack in a transaction releases a dependant only after the commit', ackInTransaction);
}

async function openApplication<Transaction>(harness: SqlStoreHarness<Transaction>) {
  const store = await harness.open({ pollMs: 20 });
  return { store, flows: new Flows({ store }), queue: new Queue(QUEUE, { store }) };
}

async function commitAndRollBack<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const { store, flows, queue } = await openApplication(harness);
  const worker = startWorker({
    store: await harness.open({ pollMs: 20 }),
    queue: QUEUE,
    handler: async ({ payload }: Job<number>, context: FlowContext) => payload + (await sumOfDependencies(context)),
  });
  try {
    const [undone, kept] = [await harness.begin(), await harness.begin()];
    const lost = await flows.enqueue(diamond(queue), { transaction: undone.transaction });
    const late = await flows.enqueue(diamond(queue), { transaction: kept.transaction });
    expect([await countJobs(store), await flows.get(late.id)]).toEqual([{}, undefined]);
    expect(await queue.waitFor((await flows.enqueue(diamond(queue))).jobs.D)).toBe(5);
    await undone.rollback();
    await kept.commit();
    expect(await queue.waitFor(late.jobs.D)).toBe(5);
    expect([await countJobs(store), await flows.get(lost.id)]).toEqual([{ completed: 8 }, undefined]);
  } finally {
    await worker.close();
  }
}

async function repeatRequest<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const { store, flows, queue } = await openApplication(harness);
  const first = await flows.enqueue(diamond(queue), { requestId: 'first' });
  const { transaction, commit } = await harness.begin();
  expect(await flows.enqueue(diamond(queue), { requestId: 'first', transaction })).toMatchObject({
    id: first.id,
    jobs: first.jobs,
  });
  const second = await flows.enqueue(diamond(queue), { requestId: 'second', transaction });
  const racing = flows.enqueue(diamond(queue), { requestId: 'second' });
  await commit();
  expect((await racing).id).toBe(second.id);
  expect(await countJobs(store)).toEqual({ ready: 2, suspended: 6 });
}

async function ackInTransaction<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const { store, flows, queue } = await openApplication(harness);
  const coordinator = startWorker({ store, queue: 'idle', handler: () => {} });
  try {
    await flows.enqueue(diamond(queue));
    const leases = await store.claim(CLAIM);
    for (const end of ['rollback', 'commit'] as const) {
      const open = await harness.begin();
      expect(await store.ack(leases, { transaction: open.transaction })).toEqual(['ok']);
      await expectNoNotices(store);
      expect(await countJobs(store)).toEqual({ leased: 1, suspended: 3 });
      await open[end]();
    }
    await vi.waitFor(
      async () => expect(await countJobs(store)).toEqual({ completed: 1, ready: 2, suspended: 1 }),
      WITHIN,
    );
  } finally {
    await coordinator.close();
  }
}
