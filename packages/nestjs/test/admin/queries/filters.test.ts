import type { BulkOperation, JobsResponse } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { HoldfastAdminSettings } from '../../../src/admin/admin-options.js';
import { operator, startAdminApp } from '../admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const TICK = {
  queue: 'webhooks',
  name: 'report',
  payload: '{}',
  meta: { schedule: { key: 'nightly', tickAtMs: 1000 } },
};

async function start(payloads: readonly object[], settings: HoldfastAdminSettings = {}) {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  const app = await startAdminApp('express', { settings: { ...operator, ...settings }, store });
  onTestFinished(async () => {
    await app.close();
    await store.close();
  });
  const jobs = payloads.map((payload) => ({ queue: 'webhooks', name: 'fetch-user', payload: JSON.stringify(payload) }));
  const ids = (await store.enqueue(jobs)).map(({ id }) => id);
  const get = (query: Record<string, string | number>) => app.http.get(`${API}/jobs`).query(query);
  const list = async (query: Record<string, string | number>): Promise<JobsResponse> =>
    (await get(query).expect(200)).body;
  const post = (path: string, body: object) => app.http.post(`${API}/${path}`).set(SAME_ORIGIN).send(body);
  const run = async (planId: string): Promise<BulkOperation> => {
    const { id } = (await post('bulk/operations', { planId, ratePerSecond: 10_000 }).expect(202)).body.operation;
    return vi.waitFor(async () => {
      const { operation } = (await app.http.get(`${API}/bulk/operations/${id}`)).body;
      expect(operation.status).toBe('done');
      return operation;
    }, 20_000);
  };
  return { app, store, ids, get, list, post, run };
}

const idsOf = ({ rows }: JobsResponse) => rows.map(({ id }) => id);

describe('GET jobs', () => {
  it('parses filters leniently, in q and in the other parameters', async () => {
    const { ids, list } = await start([{ orderId: 'o-1' }, { orderId: 'o-2' }]);
    const [first = ''] = ids;
    const typed = await list({ q: "waiting Webhooks fetch-user payload.orderId='o-1'" });
    expect(idsOf(typed)).toEqual([first]);
    expect(typed.filter).toMatchObject({ state: 'ready', queue: 'webhooks', name: 'fetch-user' });
    expect(idsOf(await list({ q: ` #${first.toUpperCase()} ` }))).toEqual([first]);
    expect(idsOf(await list({ state: 'Waiting', queue: 'Webhooks ', id: `#${first}` }))).toEqual([first]);
    const dated = await list({ q: 'enqueued:05.12.2026', tz: 'Asia/Tokyo' });
    expect(dated.filter?.enqueuedFromMs).toBe(Date.parse('2026-12-04T15:00Z'));
  });

  it.each([
    [{ q: 'webhooks colour:red' }, 'FILTER_INVALID', 'Unknown key "colour"'],
    [{ q: 'queue:webhook' }, 'FILTER_INVALID', 'Did you mean "webhooks"?'],
    [{ q: 'ready', state: 'dead' }, 'FILTER_INVALID', 'only one state'],
    [{ sort: 'oldest' }, 'INVALID_REQUEST', 'newest, slowest or due'],
    [{ tz: 'Nowhere' }, 'FILTER_INVALID', 'Unknown time zone'],
    [{ q: 'payload.password:x' }, 'FIELD_REDACTED', 'payload.password'],
  ])('rejects %j', async (query, code, detail) => {
    const { get } = await start([{}]);
    expect((await get(query).expect(400)).body).toMatchObject({ code, detail: expect.stringContaining(detail) });
  });

  it('lists and cancels only the jobs of a schedule', async () => {
    const { store, list, post, run } = await start([{}]);
    const [tick] = await store.enqueue([TICK]);
    const listed = await list({ q: 'schedule:nightly text:report' });
    expect(idsOf(listed)).toEqual([tick?.id]);
    const { body } = await post('bulk/plans', {
      act: { kind: 'cancel' },
      selection: { filter: { schedule: 'nightly' } },
    });
    expect(await run(body.planId)).toMatchObject({ done: 1 });
    expect(idsOf(await list({ state: 'cancelled' }))).toEqual([tick?.id]);
  });

  it('lists and cancels only the jobs of a duration', async () => {
    const { store, ids, list, post, run } = await start([{}, {}]);
    const leased = await store.claim({ queues: ['webhooks'], limit: 1, leaseMs: 60_000, worker: 'web' });
    await store.release(leased.map(({ id, token }) => ({ id, token })));
    const { rows, filter } = await list({ q: 'took:<1s', sort: 'slowest', durationMinMs: 0 });
    expect(rows).toMatchObject([{ id: ids[0], durationMs: 0 }]);
    const { body } = await post('bulk/plans', { act: { kind: 'cancel' }, selection: { filter } });
    expect(await run(body.planId)).toMatchObject({ done: 1 });
    expect(idsOf(await list({ state: 'cancelled' }))).toEqual([ids[0]]);
  });

  it('does not match a schedule that is redacted', async () => {
    const { store, list } = await start([], { redact: (job) => ({ ...job, headers: {} }) });
    await store.enqueue([TICK]);
    expect(idsOf(await list({ schedule: 'nightly' }))).toEqual([]);
  });

  it('previews payloads, redacted and truncated', async () => {
    const { list } = await start([{ password: 'hunter2', note: 'x'.repeat(500) }]);
    const response = await list({ preview: 'true' });
    expect(response.rows[0]?.payloadPreview).toMatch(/^{"password":"\[redacted\]","note":"x{167}…$/);
    expect(JSON.stringify(response)).not.toContain('hunter2');
  });
});

it('GET facets counts the jobs of a state by queue, and lists their names', async () => {
  const { app } = await start([{}, {}]);
  const { body } = await app.http.get(`${API}/facets?state=waiting&queue=webhooks`).expect(200);
  expect(body).toMatchObject({ queues: [{ name: 'webhooks', count: 2 }], names: [{ name: 'fetch-user' }] });
  await app.http.get(`${API}/facets?state=asleep`).expect(400);
});

describe('a text search', () => {
  const secrets = (count: number) => Array.from({ length: count }, () => ({ token: 'hunter2-red' }));

  it.each([1, 3, 50])('responds to a redacted value as to an absent one, with limit=%i', async (limit) => {
    const { list } = await start(secrets(250));
    for (const scanMax of [1, 220, 1000]) {
      const { filter: _, ...absent } = await list({ text: 'hunter3', limit, scanMax });
      for (const text of ['hunter2', 'red']) {
        expect(await list({ text, limit, scanMax })).toEqual({ ...absent, filter: { text } });
      }
    }
  });

  it('pages through visible matches between hidden ones', async () => {
    const visible = { note: 'hunter2' };
    const { ids, list } = await start([visible, ...secrets(3), visible, visible, ...secrets(3)]);
    const first = await list({ q: 'hunter2', limit: 2 });
    expect(idsOf(first)).toEqual([ids[5], ids[4]]);
    expect(first.scan?.scanned).toBe(5);
    expect(idsOf(await list({ q: 'hunter2', limit: 2, cursor: first.next ?? '' }))).toEqual([ids[0]]);
  });

  it('plans and changes only the jobs that it lists', async () => {
    const visible = Array.from({ length: 250 }, () => ({ note: 'hunter2' }));
    const { store, post, run } = await start([...secrets(2), ...visible, ...secrets(2)]);
    const target = { act: { kind: 'cancel' }, selection: { filter: { text: 'hunter2' } } };
    const { plan, planId } = (await post('bulk/plans', target)).body;
    expect(plan).toMatchObject({ matched: { value: 250, relation: 'exact' }, eligible: 250 });
    await store.enqueue([{ queue: 'webhooks', name: 'late', payload: '"hunter2"' }]);
    expect(await run(planId)).toMatchObject({ done: 250, skipped: {} });
    expect((await store.queues(['webhooks']))[0]?.counts).toMatchObject({ ready: 5, cancelled: 250 });
  });

  it('finds any line of an error, but no secret in it', async () => {
    const { store, ids, list } = await start([{}]);
    const [job] = await store.claim({ queues: ['webhooks'], worker: 'w', limit: 1, leaseMs: 60_000, waitMs: 0 });
    const error = { class: 'HookError', message: 'token=hunter2\nhook was removed' };
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    await store.fail([{ id: job!.id, token: job!.token, error, then: 'dead' }]);
    expect(idsOf(await list({ q: 'error:hook was removed' }))).toEqual(ids);
    expect(idsOf(await list({ q: 'error:HookError' }))).toEqual(ids);
    expect(idsOf(await list({ errorText: 'hunter2' }))).toEqual([]);
  });

  it("follows the application's redact function", async () => {
    const redact: HoldfastAdminSettings['redact'] = (job) => ({
      ...job,
      payload: `${job.payload}`.replace('4111', '#'),
    });
    const { list } = await start([{ card: '4111', order: 'o-1' }], { redact });
    expect((await list({ q: '4111' })).rows).toEqual([]);
    expect((await list({ q: 'o-1', preview: 'true' })).rows[0]?.payloadPreview).toBe('{"card":"#","order":"o-1"}');
  });
});

describe('a misspelled queue', () => {
  it.each([
    ['Webhooks', 'misspelled', 'QUEUE_MISSPELLED'],
    ['webhook', 'misspelled', 'QUEUE_MISSPELLED'],
    ['webhooks ', 'invalid', 'INVALID_REQUEST'],
  ])('%j is rejected for pause, resume, limits and transfer, as its verdict says', async (queue, kind, code) => {
    const { app, store, ids, post } = await start([{}]);
    expect((await app.http.get(`${API}/queues/verdict`).query({ queue })).body.verdict.kind).toBe(kind);
    for (const [path, body] of [
      ['queues/pause', { queue }],
      ['queues/resume', { queue }],
      ['groups/pause', { queue, group: 'g' }],
      ['limits/set', { target: { kind: 'queue', queue }, limits: { concurrency: 1 } }],
      [`jobs/${ids[0]}/actions/transfer`, { queue }],
      ['bulk/plans', { act: { kind: 'transfer', queue }, selection: { ids } }],
    ] as const) {
      const detail = expect.stringContaining('Did you mean "webhooks"?');
      expect((await post(path, body).expect(400)).body).toMatchObject({ code, detail });
    }
    expect((await store.queues()).map(({ name }) => name)).toEqual(['webhooks']);
  });

  it('does not prevent pausing a new queue', async () => {
    const { post } = await start([{}]);
    await post('queues/pause', { queue: 'reports' }).expect(200);
    await post('queues/pause', { queue: 'webhook', allowNewQueue: true }).expect(200);
    expect((await post('queues/resume', { queue: 'webhook' }).expect(200)).body.resumed).toBe(true);
  });
});
