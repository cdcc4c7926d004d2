import type { ActivityResponse, AdminRole, AttentionResponse, JobStore, SchedulesResponse } from '@holdfast/contract';
import { createScheduler, Queue, startScheduler } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { PLATFORMS, type Platform, startAdminApp } from '../admin-app.js';
import { faultyStore } from '../test-store.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const HOUR_MS = 3_600_000;
const HOURLY = { cron: '0 * * * *', name: 'sum', payload: null };
/** Decoding it twice, or treating it as a path, gives another key. */
const KEY = '../eu/sum %41+&#';
const NAME = { queue: 'reports', key: KEY };
const DETAIL = `schedules/detail?${new URLSearchParams(NAME)}`;

interface Setup {
  readonly platform?: Platform;
  readonly settings?: HoldfastAdminSettings;
  /** Replaces members of the store that the admin module sees. */
  readonly overrides?: Readonly<Partial<Record<keyof JobStore, unknown>>>;
}

async function start({ platform = 'express', settings, overrides = {} }: Setup = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const user: { role: AdminRole; actor: string } = { role: 'admin', actor: 'ada' };
  const seen = new Proxy(store, {
    get(target, name) {
      const member = Reflect.get(name in overrides ? overrides : target, name);
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
  const app = await startAdminApp(platform, { store: seen, settings: { authorize: () => user, ...settings } });
  onTestFinished(() => app.close());
  const queue = new Queue('reports', { store });
  return {
    ...{ clock, store, user, queue },
    get: (path: string) => app.http.get(`${API}/${path}`),
    post: (action: string, body: object = {}) =>
      app.http
        .post(`${API}/schedules/${action}`)
        .set(SAME_ORIGIN)
        .send({ ...NAME, ...body }),
    jobs: async () => (await store.browse({ queue: 'reports' }, { limit: 200 })).rows,
  };
}

type App = Awaited<ReturnType<typeof start>>;

/** Follows the cursors, and returns `queue key` for each schedule. */
async function listAll({ get }: App, query: string): Promise<string[]> {
  const names: string[] = [];
  for (let cursor = ''; ;) {
    const page: SchedulesResponse = (await get(`schedules?limit=2&${query}${cursor}`).expect(200)).body;
    names.push(...page.schedules.map(({ queue, key }) => `${queue} ${key}`));
    if (page.next === undefined) {
      expect(page.total).toEqual({ value: names.length, relation: 'exact' });
      return names;
    }
    cursor = `&cursor=${encodeURIComponent(page.next)}`;
  }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  it('applies each action, and records it in the schedule and in the audit trail', async () => {
    const { queue, get, post, jobs } = await start({ platform });
    await queue.schedule(KEY, HOURLY);
    expect((await post('pause', { reason: 'migration' }).expect(200)).body.changed).toBe(true);
    expect((await post('pause').expect(200)).body.changed).toBe(false);
    const { id } = (await post('runNow').expect(200)).body;
    expect((await get(DETAIL).expect(200)).body.schedule).toMatchObject({
      ...NAME,
      status: 'paused',
      paused: { actor: 'ada', reason: 'migration' },
      outcomes: [{ kind: 'manual', jobId: id, jobState: 'ready' }],
      nextTicks: expect.objectContaining({ length: 10 }),
    });
    expect((await post('resume').expect(200)).body.changed).toBe(true);
    await post('remove', { reason: 'obsolete' }).expect(200);
    expect((await get(DETAIL).expect(404)).body).toMatchObject({
      code: 'SCHEDULE_NOT_FOUND',
      detail: expect.stringMatching(/"ada" removed it .*obsolete/),
    });
    expect(await jobs()).toMatchObject([{ id }]);
    const { entries }: ActivityResponse = (await get('activity')).body;
    expect(entries.map(({ act }) => act).toSorted()).toEqual(
      ['pauseSchedule', 'pauseSchedule', 'removeSchedule', 'resumeSchedule', 'runScheduleNow'].toSorted(),
    );
    for (const entry of entries) {
      expect(entry).toMatchObject({ actor: 'ada', status: 'done', target: { queue: 'reports', schedule: KEY } });
    }
  });
});

it('lists schedules a page at a time, by queue, key prefix and warnings', async () => {
  const app = await start();
  const mail = new Queue('mail', { store: app.store });
  for (const key of ['b2', 'a', 'b1', 'b3']) await app.queue.schedule(key, HOURLY);
  await mail.schedule('b', HOURLY);
  await app.clock.advance(2 * HOUR_MS);
  await app.queue.schedule('b0', HOURLY);
  const reports = (...keys: string[]) => keys.map((key) => `reports ${key}`);
  expect(await listAll(app, '')).toEqual(['mail b', ...reports('a', 'b0', 'b1', 'b2', 'b3')]);
  expect(await listAll(app, 'queue=reports&keyPrefix=b')).toEqual(reports('b0', 'b1', 'b2', 'b3'));
  expect(await listAll(app, 'warnings=true')).toEqual(['mail b', ...reports('a', 'b1', 'b2', 'b3')]);
  expect(await listAll(app, 'warnings=true&queue=reports&keyPrefix=b')).toEqual(reports('b1', 'b2', 'b3'));
});

it("hides secrets in a schedule's payload and headers, as it does in its jobs", async () => {
  const settings: HoldfastAdminSettings = {
    redactPaths: ['user.email'],
    redact: (job) => (job.name === 'sum' ? { ...job, payload: String(job.payload).replace('secret-4', '?') } : job),
  };
  const { queue, get } = await start({ settings });
  const payload = { password: 'secret-1', user: { email: 'secret-2' }, note: 'secret-4', tenant: 7 };
  await queue.schedule(KEY, { ...HOURLY, payload, headers: { authorization: 'secret-3', trace: 'abc' } });
  const [detail, list] = [await get(DETAIL).expect(200), await get('schedules').expect(200)];
  expect(detail.text + list.text).not.toContain('secret-');
  expect(detail.body.schedule.job).toMatchObject({
    payload: { redacted: true, text: expect.stringContaining('"tenant":7') },
    headers: { authorization: '[redacted]', trace: 'abc' },
  });
});

it("names a job's schedule, also after the job was moved to another queue", async () => {
  const { store, clock, queue, get, post } = await start();
  await queue.schedule(KEY, HOURLY);
  const { id } = (await post('runNow')).body;
  await store.transfer!({ ids: [id] }, 'slow', { actor: 'ada' });
  expect((await get(`jobs/${id}`)).body.job).toMatchObject({
    queue: 'slow',
    schedule: { ...NAME, tickAtMs: clock.now() },
  });
});

it('backfills a range once for each user and request id', async () => {
  const { queue, clock, user, get, post, jobs } = await start();
  await clock.advance(4 * HOUR_MS);
  await queue.schedule(KEY, HOURLY);
  const request = { fromMs: clock.now() - 3 * HOUR_MS, toMs: clock.now(), requestId: 'one' };
  for (let call = 0; call < 2; call++) expect((await post('backfill', request).expect(200)).body.jobs).toBe(3);
  expect(await jobs()).toHaveLength(3);
  expect((await get('activity')).body.entries).toMatchObject([{ act: 'backfill', outcome: { done: 3 } }]);
  user.actor = 'bob';
  await post('backfill', request).expect(200);
  expect(await jobs()).toHaveLength(6);
});

it('rejects bad requests, and changes nothing', async () => {
  const { queue, clock, get, post, jobs } = await start();
  await queue.schedule(KEY, { ...HOURLY, cron: '* * * * * *' });
  const nowMs = clock.now();
  const problems = [
    [() => get('schedules?keyPrefix=a'), 400, { field: 'keyPrefix' }],
    [() => get('schedules?cursor=nonsense'), 400, { code: 'CURSOR_INVALID' }],
    [() => get('schedules?warnings=true&cursor=nonsense'), 400, { code: 'CURSOR_INVALID' }],
    [() => get('schedules/detail?queue=reports'), 400, { field: 'key' }],
    [() => post('pause', { key: 'other' }), 404, { code: 'SCHEDULE_NOT_FOUND' }],
    [() => post('remove', { key: 'other' }), 404, { code: 'SCHEDULE_NOT_FOUND' }],
    [() => post('runNow', { queue: 'holdfast.activity' }), 403, { code: 'OWN_QUEUE' }],
    [() => post('backfill', { fromMs: 2, toMs: 1 }), 400, { field: 'toMs' }],
    [() => post('backfill', { fromMs: nowMs, toMs: nowMs + 5000 }), 400, { code: 'INVALID_ARGUMENT' }],
    [() => post('backfill', { fromMs: nowMs - 10_001_000, toMs: nowMs }), 400, { code: 'INVALID_ARGUMENT' }],
  ] as const;
  for (const [send, status, problem] of problems) expect((await send()).body).toMatchObject({ status, ...problem });
  expect(await jobs()).toEqual([]);
});

it.each([
  ['viewer', ['pause', 'resume', 'runNow', 'backfill', 'remove']],
  ['operator', ['remove']],
] as const)('lets the %s role read schedules, but not %j', async (role, actions) => {
  const { queue, user, get, post } = await start();
  await queue.schedule(KEY, HOURLY);
  user.role = role;
  for (const action of actions) expect((await post(action).expect(403)).body.code).toBe('ROLE_TOO_LOW');
  await get(DETAIL).expect(200);
});

it('removes a declared schedule only after its process has stopped, and asks for attention until then', async () => {
  const { store, clock, queue, get, post } = await start();
  const scheduler = createScheduler({ store, clock });
  await scheduler.declare(queue, KEY, HOURLY);
  await scheduler.start();
  expect((await post('remove').expect(409)).body.code).toBe('SCHEDULE_DECLARED');
  await scheduler.close();
  const schedules = { value: 1, relation: 'exact' };
  expect((await get('attention')).body.items).toEqual([
    {
      tone: 'caution',
      kind: 'undeclaredSchedules',
      schedules,
      first: NAME,
      id: 'undeclaredSchedules',
      text: expect.stringContaining('is not declared by any running process'),
      path: expect.stringContaining('/schedule?queue='),
    },
  ]);
  await post('remove').expect(200);
  expect((await get('attention')).body.items).toEqual([]);
});

it('asks for attention when schedules are overdue, and when they keep skipping', async () => {
  const { store, clock, queue, get } = await start();
  const attention = async () => {
    const { items }: AttentionResponse = (await get('attention').expect(200)).body;
    return items.filter(({ kind }) => kind.endsWith('Schedules'));
  };
  for (const key of ['a', 'b']) await queue.schedule(key, HOURLY);
  await clock.advance(2 * HOUR_MS);
  expect(await attention()).toMatchObject([{ tone: 'danger', kind: 'overdueSchedules', schedules: { value: 2 } }]);
  const scheduler = await startScheduler({ store, clock });
  onTestFinished(() => scheduler.close());
  await clock.advance(5 * HOUR_MS);
  await vi.waitFor(async () =>
    expect(await attention()).toMatchObject([{ tone: 'caution', kind: 'skippingSchedules', schedules: { value: 2 } }]),
  );
});

it('shows schedules but rejects actions on a read-only store', async () => {
  const capabilities = { ...faultyStore().store.capabilities, readOnly: { because: 'It is a snapshot.' } };
  const { queue, get, post } = await start({ overrides: { capabilities } });
  await queue.schedule(KEY, HOURLY);
  await get(DETAIL).expect(200);
  expect((await post('pause').expect(403)).body.code).toBe('STORE_READ_ONLY');
});
