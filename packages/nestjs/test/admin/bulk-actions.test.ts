import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type {
  ActivityResponse,
  BulkOperation,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanResponse,
  BulkTarget,
  CloneResponse,
  DeadGroupsResponse,
  JobResponse,
  JobStore,
  JobsResponse,
  NewJob,
  OverviewResponse,
  WorkersResponse,
} from '@holdfast/contract';
import { StoreFailedError, StoreFullError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { FaultInjector } from '@holdfast/testing';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { HoldfastAdminSettings } from '../../src/admin/admin-options.js';
import { type AdminApp, operator, PLATFORMS, startAdminApp, viewer } from './admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const admin: HoldfastAdminSettings = {
  authorize: () => ({ role: 'admin', actor: 'ada@example.org' }),
  undoWindowMs: 0,
};

describe.each(PLATFORMS)('job actions and bulk operations on a log store, on %s', (platform) => {
  let directory: string;
  let store: JobStore;
  let app: AdminApp;

  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), 'holdfast-bulk-'));
    store = await openLogStore({ directory });
  });
  afterEach(async () => {
    await app.close();
    await store.close();
    await rm(directory, { recursive: true, force: true });
  });

  const start = async (settings: HoldfastAdminSettings) => {
    app = await startAdminApp(platform, { settings, store });
  };
  const get = async <Body>(path: string): Promise<Body> => (await app.http.get(`${API}/${path}`).expect(200)).body;
  const post = (path: string, body: object = {}) => app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body);
  const posted = async <Body>(path: string, body: object, status = 200): Promise<Body> => {
    const response = await post(path, body);
    expect([path, response.status, response.body]).toEqual([path, status, response.body]);
    return response.body;
  };

  async function dead(count: number, message = 'mailbox 1 is full', job: Partial<NewJob> = {}): Promise<string[]> {
    const queue = job.queue ?? 'mail';
    const jobs = Array.from({ length: count }, () => ({ queue, name: 'send', payload: '{"to":"x"}', ...job }));
    await store.enqueue(jobs);
    const leased = await store.claim({ queues: [queue], limit: count, leaseMs: 30_000, waitMs: 5000, worker: 'w1' });
    const error = { class: 'TypeError', message };
    // biome-ignore lint/suspicious/noThenProperty: the contract's word; never awaited.
    await store.fail(leased.map(({ id, token }) => ({ id, token, error, then: 'dead' })));
    return leased.map(({ id }) => id);
  }

  async function ended(id: string): Promise<BulkOperation> {
    return vi.waitFor(
      async () => {
        const { operation } = await get<BulkOperationResponse>(`bulk/operations/${id}`);
        expect(['done', 'aborted', 'failed']).toContain(operation.status);
        return operation;
      },
      { timeout: 20_000, interval: 50 },
    );
  }

  const count = async (state: string) => (await get<JobsResponse>(`jobs?state=${state}`)).total.value;

  it('groups dead jobs by error, and explains why a job is waiting', async () => {
    await start(viewer);
    await dead(2);
    await dead(1, 'mailbox 2 is full');
    await dead(1, 'other');
    const { groups } = await get<DeadGroupsResponse>('dead/groups?text=MAILBOX');
    expect(groups).toMatchObject([
      { count: 3, message: 'mailbox <number> is full', queues: [{ queue: 'mail', count: 3 }] },
    ]);
    const listed = await get<JobsResponse>(`jobs?errorFingerprint=${groups[0]?.fingerprint}`);
    expect(listed.total).toEqual({ value: 3, relation: 'exact' });
    expect(await get<JobsResponse>('jobs?payloadPath=to&payloadValue=x')).toMatchObject({
      scan: { scanned: 4, exhausted: true },
    });
    const [job] = await store.enqueue([{ queue: 'print', name: 'page', payload: '{}' }]);
    const { why } = await get<JobResponse>(`jobs/${job?.id}`);
    expect(why).toEqual([{ kind: 'noHandler', queueWorkers: 0 }]);
    await store.pause('print', { actor: 'ann', reason: 'paper' });
    expect((await get<JobResponse>(`jobs/${job?.id}`)).why).toMatchObject([
      { kind: 'queuePaused', actor: 'ann', reason: 'paper' },
      { kind: 'noHandler' },
    ]);
    expect((await get<WorkersResponse>('workers')).workers).toMatchObject([{ name: 'w1', queues: ['mail'] }]);
    const overview = await get<OverviewResponse>('overview');
    expect(overview.totals).toMatchObject({ counts: { dead: 4, ready: 1 } });
    await app.http.get(`${API}/latency?measure=append&stepMs=1000`).expect(200);
    await app.http.get(`${API}/latency?measure=nothing&stepMs=1000`).expect(400);
    await app.http.get(`${API}/jobs?payloadPath=to`).expect(400);
  });

  it('creates one clone for each request id, even for repeated or concurrent requests', async () => {
    await start({ ...admin, allowClone: true });
    const [id] = await dead(1);
    const clone = async (body: object) => (await posted<CloneResponse>(`jobs/${id}/acts/clone`, body)).id;
    const body = { payload: '{"to":"y"}', reason: 'typed', requestId: 'r-1' };
    const [first, ...others] = await Promise.all([clone(body), clone(body), clone(body)]);
    expect([...others, await clone(body)]).toEqual([first, first, first]);
    expect(await count('ready')).toBe(1);
    const { entries } = await get<ActivityResponse>('activity');
    expect(entries).toMatchObject([{ act: 'clone', status: 'done', target: { ids: [id] }, cloned: first }]);
    // A different payload, reason or request id, or no request id, creates another clone.
    await clone({ ...body, payload: '{"to":"z"}' });
    await clone({ ...body, reason: 'anew' });
    await clone({ ...body, requestId: 'r-2' });
    await clone({ reason: 'typed' });
    expect(await count('ready')).toBe(5);
    const tooLong = await post(`jobs/${id}/acts/clone`, { requestId: 'r'.repeat(201) });
    expect([tooLong.status, tooLong.body.field]).toEqual([400, 'requestId']);
  });

  it('repeats a clone after a rejected write, but not after an unknown outcome', async () => {
    await start({ ...admin, allowClone: true });
    const [id] = await dead(1);
    const clone = vi.spyOn(store, 'clone');
    const body = { requestId: 'r-1' };
    clone.mockRejectedValueOnce(new StoreFullError('data/queue', 0));
    await posted(`jobs/${id}/acts/clone`, body, 507);
    const { id: copy } = await posted<CloneResponse>(`jobs/${id}/acts/clone`, body);
    expect((await posted<CloneResponse>(`jobs/${id}/acts/clone`, body)).id).toBe(copy);
    clone.mockRejectedValueOnce(new StoreFailedError('unknown', 'The connection was lost.'));
    const unknown = { requestId: 'r-2' };
    await posted(`jobs/${id}/acts/clone`, unknown, 503);
    expect(await posted(`jobs/${id}/acts/clone`, unknown, 409)).toMatchObject({ code: 'REQUEST_UNFINISHED' });
    expect(await count('ready')).toBe(1);
  });

  it('trims the audit trail on the first action after startup', async () => {
    const entry = { atMs: 1, actor: 'ada', role: 'admin', act: 'redrive', target: {}, status: 'done' };
    const old = { queue: 'holdfast.activity', name: 'redrive', payload: JSON.stringify(entry), delayMs: 86_400_000 };
    for (let kept = 0; kept < 10_050; kept += 1005) await store.enqueue(Array.from({ length: 1005 }, () => old));
    await start(admin);
    const [id] = await dead(1);
    await posted(`jobs/${id}/acts/redrive`, {});
    const [queue] = await store.queues(['holdfast.activity']);
    expect(queue?.counts.scheduled).toBe(10_000);
    expect((await get<ActivityResponse>('activity?limit=1')).entries).toMatchObject([{ target: { ids: [id] } }]);
  });

  it('performs an action even if trimming the audit trail fails', async () => {
    await start(admin);
    const [id] = await dead(1);
    vi.spyOn(store, 'queues').mockRejectedValueOnce(new StoreFailedError('unknown', 'The connection was lost.'));
    await posted(`jobs/${id}/acts/redrive`, {});
  });

  it('performs single actions, rejects them in the wrong state, and records actor and reason', async () => {
    await start(admin);
    const [id] = await dead(1);
    await posted(`jobs/${id}/acts/runNow`, {}, 409);
    expect(await posted(`jobs/${id}/acts/redrive`, { reason: ' fixed ' })).toMatchObject({
      job: { id, state: 'ready' },
    });
    expect(await posted(`jobs/${id}/acts/reprioritise`, { priority: 7 })).toMatchObject({ job: { priority: 7 } });
    await posted(`jobs/${id}/acts/clone`, {}, 403);
    expect(await posted(`jobs/${id}/acts/remove`, {})).not.toHaveProperty('job');
    await posted(`jobs/${id}/acts/remove`, {}, 404);
    expect(await posted('queues/pause', { queue: 'mail/ö', reason: 'r' })).toMatchObject({
      paused: { actor: 'ada@example.org' },
    });
    expect(await posted('queues/resume', { queue: 'mail/ö' })).toMatchObject({ resumed: true });
    const { entries } = await get<ActivityResponse>('activity');
    expect(entries.map(({ act, status }) => `${act} ${status}`)).toEqual([
      'resume done',
      'pause done',
      'remove done',
      'reprioritise done',
      'redrive done',
    ]);
    expect(entries.at(-1)).toMatchObject({
      actor: 'ada@example.org',
      role: 'admin',
      reason: 'fixed',
      target: { ids: [id] },
      outcome: { matched: 1, done: 1 },
    });
    expect((await get<OverviewResponse>('overview')).queues.map(({ name }) => name)).toEqual(['mail', 'mail/ö']);
  });

  it('transfers one job or all matching jobs to another queue', async () => {
    await start(operator);
    const jobs = await store.enqueue(
      [0, 1, 2, 3].map((number) => ({ queue: 'mail', name: 'send', payload: '{}', delayMs: number * 60_000 })),
    );
    const [first, second] = jobs.map(({ id }) => id);
    const moved = await posted(`jobs/${first}/acts/transfer`, { queue: 'slow', reason: 'too many' });
    expect(moved).toMatchObject({ job: { id: first, queue: 'slow', state: 'ready' } });
    const again = await post(`jobs/${first}/acts/transfer`, { queue: 'slow' }).expect(409);
    expect(again.body).toMatchObject({ code: 'JOB_STATE', detail: expect.stringContaining('in that queue already') });
    await posted(`jobs/${(await dead(1))[0]}/acts/transfer`, { queue: 'slow' }, 409);
    await posted(`jobs/${first}/acts/transfer`, { queue: 'holdfast.activity' }, 403);
    await posted(`jobs/${first}/acts/transfer`, {}, 400);

    const act = { kind: 'transfer', queue: 'slow' } as const;
    const target: BulkTarget = { act, selection: { filter: { queue: 'mail' } } };
    const { planId, plan } = await posted<BulkPlanResponse>('bulk/plans', target);
    expect(plan).toMatchObject({ eligible: 3, ineligible: { dead: 1 } });
    await store.cancel({ ids: [second ?? ''] }, { actor: 'somebody else' });
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId }, 202);
    expect(await ended(operation.id)).toMatchObject({ status: 'done', planned: 3, done: 2, skipped: { changed: 1 } });
    expect((await get<JobsResponse>('jobs?queue=slow')).rows.map(({ state }) => state)).toEqual([
      'scheduled',
      'scheduled',
      'ready',
    ]);
    const own = { act: { ...act, queue: 'holdfast.activity' }, selection: target.selection };
    await posted('bulk/plans', own, 403);
    const { entries } = await get<ActivityResponse>('activity');
    expect(entries.map(({ act: did, target: of }) => [did, of.toQueue])).toEqual([
      ['bulk transfer', 'slow'],
      ['transfer', 'slow'],
      ['transfer', 'slow'],
    ]);
  });

  it('forbids removal for an operator, and everything but plans for a viewer', async () => {
    await start(operator);
    const [id] = await dead(1);
    await posted(`jobs/${id}/acts/remove`, {}, 403);
    const target: BulkTarget = { act: { kind: 'remove' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    await posted('bulk/operations', { planId, reason: 'r' }, 403);
    await app.close();
    await start(viewer);
    const plan = await posted<BulkPlanResponse>('bulk/plans', target);
    expect(plan.plan).toMatchObject({ matched: { value: 1, relation: 'exact' }, eligible: 1, ineligible: {} });
    await posted('bulk/operations', { planId: plan.planId, reason: 'r' }, 403);
    await posted('queues/pause', { queue: 'mail' }, 403);
    expect(await count('dead')).toBe(1);
  });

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
    await store.remove({ ids: ids.slice(0, 2) }, { actor: 'somebody else' });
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
      const rejected = await post(`jobs/${entry?.id}/acts/${act}`).expect(403);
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
    app = await startAdminApp(platform, { settings: admin, store: losingOnce(store, 'holdfast.operation-runs') });
    await dead(2);
    const target: BulkTarget = { act: { kind: 'redrive' }, selection: { filter: { state: 'dead' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    const body = { planId, requestId: 'r-1' };
    await posted('bulk/operations', body, 503);
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', body, 202);
    expect(await ended(operation.id)).toMatchObject({ status: 'done', done: 2 });
    expect((await get<BulkOperationsResponse>('bulk/operations')).operations).toHaveLength(1);
  });

  it('ignores jobs created after the plan, such as its own audit entry', async () => {
    await start(operator);
    const [job] = await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
    // Ids are sequential, so future ones can be guessed.
    const ids = [1, 2, 3].map((number) => job?.id.replace(/-1$/, `-${number}`));
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', { act: { kind: 'cancel' }, selection: { ids } });
    const { operation } = await posted<BulkOperationResponse>('bulk/operations', { planId }, 202);
    const { done, skipped } = await ended(operation.id);
    expect(await store.job(ids[2] ?? '')).toMatchObject({ queue: 'holdfast.activity', state: 'scheduled' });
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
