import type {
  ActivityResponse,
  BulkOperationResponse,
  BulkPlanResponse,
  BulkTarget,
  CloneResponse,
  DeadGroupsResponse,
  JobResponse,
  JobsResponse,
  OverviewResponse,
  WorkersResponse,
} from '@holdfast/contract';
import { StoreFailedError, StoreFullError } from '@holdfast/contract';
import { describe, expect, it, vi } from 'vitest';
import { operator, PLATFORMS, viewer } from '../admin-app.js';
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

describe.each(process.env.HOLDFAST_TEST_FULL ? PLATFORMS : ['fastify'])('job actions on %s', (platform) => {
  useLogStore(platform);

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

  it('reschedules one job or many, and stores the operation in the namespace for extended actions', async () => {
    await start(operator);
    const job = { queue: 'print', name: 'page', payload: '{}' };
    const [first, second, expiring] = await store.enqueue([job, job, { ...job, expiresInMs: 600_000 }]);
    const runAtMs = Date.UTC(2200, 0);
    expect(await posted(`jobs/${first.id}/actions/reschedule`, { runAtMs })).toMatchObject({ job: { runAtMs } });
    await post(`jobs/${first.id}/actions/reschedule`, {}).expect(400);
    await post(`jobs/${expiring.id}/actions/reschedule`, { runAtMs }).expect(409, /would expire/);

    const target = { act: { kind: 'reschedule', runAtMs }, selection: { filter: { queue: 'print' } } };
    const { planId } = await posted<BulkPlanResponse>('bulk/plans', target);
    const { operation } = (await post('bulk/operations', { planId })).body;
    expect(await ended(operation.id)).toMatchObject({ status: 'done', planned: 2, done: 2, skipped: { expiry: 1 } });
    expect(await store.job(second.id)).toMatchObject({ runAtMs, acts: [{ act: 'reschedule' }] });
    expect((await get<ActivityResponse>('activity')).entries[0]).toMatchObject({ target: { runAtMs } });
    expect((await store.entries({ namespace: 'holdfast.operations', prefix: '', limit: 1 })).entries).toEqual([]);
  });

  it('creates one clone for each request id, even for repeated or concurrent requests', async () => {
    await start({ ...admin, allowClone: true });
    const [id] = await dead(1);
    const clone = async (body: object) => (await posted<CloneResponse>(`jobs/${id}/actions/clone`, body)).id;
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
    const tooLong = await post(`jobs/${id}/actions/clone`, { requestId: 'r'.repeat(201) });
    expect([tooLong.status, tooLong.body.field]).toEqual([400, 'requestId']);
  });

  it('repeats a clone after a rejected write, but not after an unknown outcome', async () => {
    await start({ ...admin, allowClone: true });
    const [id] = await dead(1);
    const clone = vi.spyOn(store, 'clone');
    const body = { requestId: 'r-1' };
    clone.mockRejectedValueOnce(new StoreFullError('data/queue', 0));
    await posted(`jobs/${id}/actions/clone`, body, 507);
    const { id: copy } = await posted<CloneResponse>(`jobs/${id}/actions/clone`, body);
    expect((await posted<CloneResponse>(`jobs/${id}/actions/clone`, body)).id).toBe(copy);
    clone.mockRejectedValueOnce(new StoreFailedError('unknown', 'The connection was lost.'));
    const unknown = { requestId: 'r-2' };
    await posted(`jobs/${id}/actions/clone`, unknown, 503);
    expect(await posted(`jobs/${id}/actions/clone`, unknown, 409)).toMatchObject({ code: 'REQUEST_UNFINISHED' });
    expect(await count('ready')).toBe(1);
  });

  it('trims the audit trail on the first action after startup', async () => {
    const entry = { atMs: 1, actor: 'ada', role: 'admin', act: 'redrive', target: {}, status: 'done' };
    const old = { queue: 'holdfast.activity', name: 'redrive', payload: JSON.stringify(entry), delayMs: 86_400_000 };
    for (let kept = 0; kept < 10_050; kept += 1005) await store.enqueue(Array.from({ length: 1005 }, () => old));
    await start(admin);
    const [id] = await dead(1);
    await posted(`jobs/${id}/actions/redrive`, {});
    const [queue] = await store.queues(['holdfast.activity']);
    // The new entry is not a job, but counts towards the limit.
    expect(queue?.counts.scheduled).toBe(9999);
    expect((await get<ActivityResponse>('activity?limit=1')).entries).toMatchObject([{ target: { ids: [id] } }]);
  });

  it('performs an action even if trimming the audit trail fails', async () => {
    await start(admin);
    const [id] = await dead(1);
    vi.spyOn(store, 'queues').mockRejectedValueOnce(new StoreFailedError('unknown', 'The connection was lost.'));
    await posted(`jobs/${id}/actions/redrive`, {});
  });

  it('performs single actions, rejects them in the wrong state, and records actor and reason', async () => {
    await start(admin);
    const [id] = await dead(1);
    await posted(`jobs/${id}/actions/runNow`, {}, 409);
    expect(await posted(`jobs/${id}/actions/redrive`, { reason: ' fixed ' })).toMatchObject({
      job: { id, state: 'ready' },
    });
    expect(await posted(`jobs/${id}/actions/reprioritise`, { priority: 7 })).toMatchObject({ job: { priority: 7 } });
    await posted(`jobs/${id}/actions/clone`, {}, 403);
    expect(await posted(`jobs/${id}/actions/remove`, {})).not.toHaveProperty('job');
    await posted(`jobs/${id}/actions/remove`, {}, 404);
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
    const moved = await posted(`jobs/${first}/actions/transfer`, { queue: 'slow', reason: 'too many' });
    expect(moved).toMatchObject({ job: { id: first, queue: 'slow', state: 'ready' } });
    const again = await post(`jobs/${first}/actions/transfer`, { queue: 'slow' }).expect(409);
    expect(again.body).toMatchObject({ code: 'JOB_STATE', detail: expect.stringContaining('already in that queue') });
    await posted(`jobs/${(await dead(1))[0]}/actions/transfer`, { queue: 'slow' }, 409);
    await posted(`jobs/${first}/actions/transfer`, { queue: 'holdfast.activity' }, 403);
    await posted(`jobs/${first}/actions/transfer`, {}, 400);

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
    await posted(`jobs/${id}/actions/remove`, {}, 403);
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
});
