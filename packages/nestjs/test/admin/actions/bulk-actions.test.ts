import type {
  ActivityResponse,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanResponse,
  BulkTarget,
  JobResponse,
  JobStore,
  JobsResponse,
} from '@holdfast/contract';
import { StoreFailedError } from '@holdfast/contract';
import { FaultInjector } from '@holdfast/testing';
import { describe, expect, it, vi } from 'vitest';
import { operator, PLATFORMS } from '../admin-app.js';
import { moveRecordsToJobs } from '../test-store.js';
import {
  API,
  admin,
  app,
  count,
  dead,
  ended,
  get,
  post,
  posted,
  start,
  store,
  useLogStore,
} from './actions-fixture.js';

describe.each(process.env.HOLDFAST_TEST_FULL ? PLATFORMS : ['express'])('bulk operations on %s', (platform) => {
  useLogStore(platform);

  it('redrives exactly the planned jobs, even if more die meanwhile', async () => {
    await start(admin);
    await dead(3);
    await dead(7, 'other', { queue: 'bulk' });
    const target: BulkTarget = { act: { kind: 'redrive' }, selection: { filter: { state: 'dead', queue: 'mail' } } };
    const { planId, plan } = await posted<BulkPlanResponse>('bulk/plans', target);
    expect(plan).toMatchObject({ matched: { value: 3 }, eligible: 3, queues: [{ queue: 'mail', count: 3 }] });
    await dead(2);
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId, ratePerSecond: 1000 }, 202);
    expect(await ended(operation.id)).toMatchObject({ status: 'done', planned: 3, done: 3, skipped: {} });
    expect(await count('dead')).toBe(9);
    // The audit entry is updated just after the operation ends.
    await vi.waitFor(async () =>
      expect((await get<ActivityResponse>('activity')).entries).toMatchObject([
        {
          act: 'bulk redrive',
          status: 'done',
          outcome: { matched: 3, done: 3 },
          target: { filter: { queue: 'mail' } },
        },
      ]),
    );
  });

  it('throttles, pauses and resumes an operation across a restart, and counts jobs that changed', async () => {
    await start(admin);
    const ids = await dead(30);
    const target: BulkTarget = { act: { kind: 'redrive' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    const created = await posted<BulkOperationResponse>('bulk/operations', { planId, ratePerSecond: 10 }, 202);
    const path = `bulk/operations/${created.operation.id}`;
    await vi.waitFor(async () => expect(await count('ready')).toBeGreaterThan(2), { timeout: 20_000 });
    await posted(`${path}/pause`, {});
    await vi.waitFor(async () => expect((await get<BulkOperationResponse>(path)).operation.status).toBe('paused'), {
      timeout: 20_000,
    });
    const { operation } = await get<BulkOperationResponse>(path);
    expect(operation.done).toBe(await count('ready'));
    await store.remove({ ids: ids.slice(-2) }, { actor: 'somebody else' });
    await posted(`${path}/resume`, {});
    await app.close();
    await start(admin);
    const { done, skipped, planned, status } = await ended(created.operation.id);
    expect({ status, planned, sum: done + (skipped.changed ?? 0) }).toEqual({ status: 'done', planned: 30, sum: 30 });
    expect(skipped.changed).toBe(2);
    expect(await count('dead')).toBe(0);
  }, 60_000);

  it("rejects actions on Holdfast's internal queues", async () => {
    await start(admin);
    await posted('queues/pause', { queue: 'mail' });
    await moveRecordsToJobs(store);
    const [entry] = (await get<ActivityResponse>('activity')).entries;
    const own = [{ ids: [entry?.id ?? ''] }, { filter: { queue: 'holdfast.activity' } }];
    for (const selection of own) await posted('bulk/plans', { act: { kind: 'remove' }, selection }, 403);
    // A forged plan.
    const asOf = (await store.plan?.({ all: {} }))?.asOf;
    for (const selection of own) {
      const plan = { target: { act: { kind: 'remove' }, selection }, asOf, planned: 1, expiresAtMs: 8e15 };
      const planId = Buffer.from(JSON.stringify(plan)).toString('base64url');
      await posted('bulk/operations', { planId, reason: 'r' }, 403);
    }
    // Internal jobs can still be read by queue name or id.
    expect((await get<JobsResponse>('jobs?queue=holdfast.activity')).rows.map(({ id }) => id)).toEqual([entry?.id]);
    expect((await get<JobResponse>(`jobs/${entry?.id}`)).job).toMatchObject({
      id: entry?.id,
      queue: 'holdfast.activity',
    });
    for (const act of ['remove', 'runNow', 'cancel']) {
      const rejected = await post(`jobs/${entry?.id}/actions/${act}`).expect(403);
      expect(rejected.body).toMatchObject({ code: 'OWN_QUEUE', field: 'id' });
    }
    await posted('queues/pause', { queue: 'holdfast.operation-runs' }, 403);
    expect((await get<ActivityResponse>('activity')).entries).toHaveLength(1);
    expect((await get<JobsResponse>('jobs')).rows).toEqual([]);
  });

  it('starts one operation for each request id, even for repeated or concurrent requests', async () => {
    await start({ ...admin, undoWindowMs: 3_600_000 });
    await dead(2);
    const target: BulkTarget = { act: { kind: 'remove' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    const body = { planId, reason: 'old', requestId: 'r-1' };
    const send = () => posted<BulkOperationResponse>('bulk/operations', body, 202);
    const [first, ...others] = await Promise.all([send(), send(), send()]);
    for (const { operation } of others) expect(operation).toEqual(first.operation);
    const rejected = await post('bulk/operations', { ...body, reason: 'another' }).expect(409);
    expect(rejected.body).toMatchObject({ code: 'REQUEST_MISMATCH', field: 'requestId' });

    await posted(`bulk/operations/${first.operation.id}/abort`, {});
    await app.close();
    await start({ ...admin, undoWindowMs: 3_600_000 });
    // A late repeat on another server must not restart the aborted operation.
    expect((await send()).operation).toMatchObject({ id: first.operation.id, status: 'aborted' });
    const { operations } = await get<BulkOperationsResponse>('bulk/operations');
    expect(operations.map(({ id }) => id)).toEqual([first.operation.id]);
    const { entries } = await get<ActivityResponse>('activity');
    expect(entries.map(({ act }) => act)).toEqual(['bulk abort', 'bulk remove']);
    expect(await count('dead')).toBe(2);

    const other = await posted<BulkOperationResponse>('bulk/operations', { ...body, requestId: 'r-2' }, 202);
    expect(other.operation.id).not.toBe(first.operation.id);
  });

  it('completes a half-created operation when the request is repeated', async () => {
    await start(admin, losingOnce(store, 'holdfast.operation-runs'));
    await dead(2);
    const target: BulkTarget = { act: { kind: 'redrive' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    const body = { planId, requestId: 'r-1' };
    await posted('bulk/operations', body, 503);
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', body, 202);
    expect(await ended(operation.id)).toMatchObject({ status: 'done', done: 2 });
    expect((await get<BulkOperationsResponse>('bulk/operations')).operations).toHaveLength(1);
  });

  it('ignores jobs created after the plan, such as the one that runs it', async () => {
    await start(operator);
    const [job] = await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
    // Ids are sequential, so future ones can be guessed.
    const ids = [1, 2, 3].map((number) => job?.id.replace(/-1$/, `-${number}`));
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', { act: { kind: 'cancel' }, selection: { ids } });
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId }, 202);
    const { done, skipped } = await ended(operation.id);
    await expect
      .poll(() => store.job(ids[1] ?? ''))
      .toMatchObject({ queue: 'holdfast.operation-runs', state: 'completed' });
    expect({ done, skipped }).toEqual({ done: 1, skipped: { missing: 2 } });
  });

  it('does not undo an abort that the runner has not seen yet', async () => {
    await start(operator);
    await dead(2);
    const target: BulkTarget = { act: { kind: 'redrive' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    let endStep = () => {};
    const step = vi.spyOn(store, 'redrive').mockReturnValueOnce(
      new Promise((resolve) => {
        endStep = () => resolve({ matched: 0, done: 0, skipped: {} });
      }),
    );
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId }, 202);
    await vi.waitFor(() => expect(step).toHaveBeenCalled(), { timeout: 20_000 });
    const statuses: number[] = [];
    for (const command of ['abort', 'abort', 'pause', 'resume']) {
      statuses.push((await post(`bulk/operations/${operation.id}/${command}`)).status);
    }
    endStep();
    expect((await ended(operation.id)).status).toBe('aborted');
    expect(statuses).toEqual([200, 200, 409, 409]);
  });

  it('removes nothing when a removal is aborted within the undo window', async () => {
    await start({ ...admin, undoWindowMs: 3_600_000 });
    await dead(2);
    const target: BulkTarget = { act: { kind: 'remove' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    await posted('bulk/operations', { planId }, 400);
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId, reason: 'old' }, 202);
    expect(operation.startsAtMs - operation.createdAtMs).toBe(3_600_000);
    const aborted = await posted<BulkOperationResponse>(`bulk/operations/${operation.id}/abort`, {});
    expect(aborted.operation).toMatchObject({ status: 'aborted', done: 0 });
    await posted(`bulk/operations/${operation.id}/resume`, {}, 409);
    expect(await count('dead')).toBe(2);
  });

  it('lets an operator pause a removal, but only an admin resume it', async () => {
    let role: 'admin' | 'operator' = 'admin';
    await start({ ...admin, authorize: () => ({ actor: 'ada', role }), undoWindowMs: 3_600_000 });
    const target: BulkTarget = { act: { kind: 'remove' }, selection: { ids: await dead(1) } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId, reason: 'old' }, 202);
    role = 'operator';
    await posted(`bulk/operations/${operation.id}/pause`, {});
    await posted(`bulk/operations/${operation.id}/resume`, {}, 403);
    role = 'admin';
    await posted(`bulk/operations/${operation.id}/resume`, {});
  });

  it('operates on ids, drains a queue, and rejects invalid plans', async () => {
    await start(admin);
    const ids = await dead(3);
    const byId = await posted<BulkPlanResponse>('bulk/plans', {
      act: { kind: 'remove' },
      selection: { ids: [...ids, 'zzzzz-1'] },
    });
    expect(byId.plan).toMatchObject({ matched: { value: 4 }, eligible: 3, ineligible: { missing: 1 } });
    const removal = await posted<BulkOperationResponse>('bulk/operations', { planId: byId.planId, reason: 'r' }, 202);
    expect(await ended(removal.operation.id)).toMatchObject({ done: 3, skipped: { missing: 1 } });
    await store.enqueue([
      { queue: 'old', name: 'n', payload: '' },
      { queue: 'old', name: 'n', payload: '', delayMs: 60_000 },
      { queue: 'kept', name: 'n', payload: '' },
    ]);
    const drain = await posted<BulkPlanResponse>('bulk/plans', {
      act: { kind: 'drain' },
      selection: { filter: { queue: 'old' } },
    });
    expect(drain.plan.eligible).toBe(2);
    const drained = await posted<BulkOperationResponse>('bulk/operations', { planId: drain.planId }, 202);
    expect(await ended(drained.operation.id)).toMatchObject({ done: 2 });
    expect([await count('cancelled'), await count('ready')]).toEqual([2, 1]);
    await posted('bulk/plans', { act: { kind: 'drain' }, selection: { filter: {} } }, 400);
    await posted('bulk/operations', { planId: 'eyJhIjoxfQ' }, 400);
    await posted('bulk/operations', { planId: byId.planId, ratePerSecond: 0, reason: 'r' }, 400);
    const nothing = await posted<BulkPlanResponse>('bulk/plans', {
      act: { kind: 'redrive' },
      selection: { filter: { state: 'dead' } },
    });
    await posted('bulk/operations', { planId: nothing.planId }, 422);
    await app.http.get(`${API}/bulk/operations/zzzzz-9`).expect(404);
  });
});

/** Fails the first enqueue into `queue`, as if the server had died just before it. */
function losingOnce(store: JobStore, queue: string): JobStore {
  const faults = new FaultInjector(store);
  const fault = faults.override('enqueue', async (proceed, jobs, options) => {
    if (jobs[0]?.queue !== queue) return proceed(jobs, options);
    fault.remove();
    throw new StoreFailedError('unknown', 'The connection was lost.');
  });
  return faults.store;
}
