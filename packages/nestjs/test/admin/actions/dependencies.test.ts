import type { BulkOperationResponse, BulkPlanResponse, BulkTarget, JobStore } from '@holdfast/contract';
import { createCoordinator, Flows, Queue } from '@holdfast/core';
import { expect, it, vi } from 'vitest';
import { API, admin, app, ended, post, posted, start, store, useLogStore } from './actions-fixture.js';

useLogStore('express');

/** Kills a batch of three rows, and a flow in which `ship` and `cleanUp` follow `charge`. */
async function outage() {
  await start({ ...admin, allowClone: true });
  const [queue, flows] = [new Queue('shop', { store }), new Flows({ store })];
  const batch = await flows.openBatch({ callback: queue.draft('report', null) });
  const rows = await batch.add([1, 2, 3].map((row) => queue.draft('row', row)));
  await batch.seal();
  const { jobs } = await flows.enqueue({
    cleanUp: queue.draft('cleanUp', null, { after: ['charge'], ifFailed: 'run' }),
    charge: queue.draft('charge', null),
    ship: queue.draft('ship', null, { after: ['charge'] }),
  });
  for (const limit of [4, 2]) {
    const leased = await store.claim({ queues: ['shop'], limit, leaseMs: 60_000, worker: 'w1' });
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    await store.fail(leased.map((job) => ({ ...job, error: { class: 'Error', message: 'Outage' }, then: 'dead' })));
    await createCoordinator({ store }).runUntilIdle();
  }
  return { jobs, inOrder: [...rows, jobs.charge, jobs.ship, batch.callbackId, jobs.cleanUp] };
}

async function runBulk(kind: 'redrive' | 'remove', selection: BulkTarget['selection']) {
  const { planId } = await posted<BulkPlanResponse>('bulk/plans', { act: { kind }, selection });
  const body = { planId, ratePerSecond: 30, reason: 'The outage is over' };
  const { operation } = await posted<BulkOperationResponse>('bulk/operations', body, 202);
  return ended(operation.id);
}

it.each([
  ['a filter', () => runBulk('redrive', { filter: { state: 'dead' } })],
  ['ids', (ids: string[]) => runBulk('redrive', { ids })],
  ['allDead', () => posted('redrives', { allDead: {} })],
])('retries the jobs of %s oldest first, and dependants last', async (_, retry) => {
  const { inOrder, jobs: flow } = await outage();
  const redrive = vi.spyOn<JobStore, 'redrive'>(store, 'redrive');
  await retry(inOrder.toReversed());
  // `ship` never started, so only the retry of `charge` revives it.
  const started = (ids: readonly string[]) => ids.filter((id) => id !== flow.ship);
  expect(started(redrive.mock.calls.flatMap(([jobs]) => ('ids' in jobs ? jobs.ids : [])))).toEqual(started(inOrder));
});

it.each(['filter', 'ids'])(
  'reports a job that never started as such, although a retry by %s revives it',
  async (form) => {
    const { inOrder } = await outage();
    const coordinator = createCoordinator({ store });
    const redrive = store.redrive.bind(store);
    vi.spyOn<JobStore, 'redrive'>(store, 'redrive').mockImplementation((jobs, by) =>
      redrive(jobs, by).finally(() => coordinator.runUntilIdle()),
    );
    const { planned, done, skipped } = await runBulk('redrive', form === 'ids' ? { ids: inOrder } : { filter: {} });
    expect({ planned, done, skipped }).toEqual({ planned: 6, done: 6, skipped: { neverStarted: 1 } });
  },
);

it.each([
  ['alone', (id: string) => posted(`jobs/${id}/actions/remove`, {})],
  ['in bulk', (id: string) => runBulk('remove', { ids: [id] })],
])('cancels the dependants of a dead job that is deleted %s', async (_, remove) => {
  const { jobs } = await outage();
  await remove(jobs.charge);
  await createCoordinator({ store }).runUntilIdle();
  expect(await store.job(jobs.ship)).toMatchObject({ state: 'cancelled', cancelCause: 'dependency' });
});

it('marks dependants in an export, but not their copies', async () => {
  const { jobs } = await outage();
  await post(`jobs/${jobs.ship}/actions/clone`).expect(200);
  const { text } = await app.http.get(`${API}/export`).buffer().expect(200);
  expect(text.match(/"hasDependencies":true/g)).toHaveLength(3);
});
