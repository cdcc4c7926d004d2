import type { AttentionResponse, NewJob, OverviewResponse } from '@holdfast/contract';
import { SNAPSHOT_MAX_AGE_MS } from '@holdfast/core/internal/operator';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type AdminApp, operator, PLATFORMS, SERVER_TIME_MS, startAdminApp } from '../admin-app.js';

const API = '/admin/queues/api/v1';
const SAME_ORIGIN = { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', 'Sec-Fetch-Site': 'same-origin' };
const HOUR_MS = 3_600_000;
/** Exceeds both the limit for one kind and the overall limit. */
const NEW_ERRORS = 210;
/** Enough to fill a page of error groups, each with more jobs than the new error. */
const OLD_ERRORS = 60;

describe.each(PLATFORMS)('the overview and attention routes on %s', (platform) => {
  let app: AdminApp;
  let clock: VirtualClock;
  let store: ReturnType<typeof memoryStore>;
  let queries: number;
  let nowMs: number;
  beforeEach(async () => {
    clock = new VirtualClock({ wallMs: SERVER_TIME_MS - HOUR_MS });
    store = memoryStore({ clock, random: new SeededRandom(1) });
    queries = 0;
    const original = store.queues.bind(store);
    store.queues = (names) => {
      if (names === undefined) queries++;
      return original(names);
    };
    nowMs = 1000;
    app = await startAdminApp(platform, { settings: operator, store, monotonicMs: () => nowMs });
    queries = 0;
  });
  afterEach(() => app.close());

  const overview = async () => (await app.http.get(`${API}/overview`).expect(200)).body as OverviewResponse;
  const attention = async () => (await app.http.get(`${API}/attention`).expect(200)).body as AttentionResponse;
  const enqueue = (job: Partial<NewJob> = {}) =>
    store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', ...job }]);

  async function addDead(errorClass: string): Promise<void> {
    await enqueue({ maxAttempts: 1 });
    const [leased] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 30_000, worker: 'w' });
    // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
    await store.fail([{ ...leased!, error: { class: errorClass, message: 'gone' }, then: 'dead' }]);
  }

  it('share one store query between concurrent requests, and refresh it after an action', async () => {
    await enqueue();
    const responses = await Promise.all([overview(), overview(), overview(), attention(), overview()]);
    await overview();
    expect(queries).toBe(1);
    expect(responses[0]).toEqual({
      serverTimeMs: SERVER_TIME_MS,
      health: { status: 'open', reopened: 0 },
      queues: [expect.objectContaining({ name: 'mail', counts: expect.objectContaining({ ready: 1 }) })],
      totals: expect.objectContaining({ retrying: 0 }),
    });
    await app.http.post(`${API}/queues/pause`).set(SAME_ORIGIN).send({ queue: 'mail' }).expect(200);
    expect((await overview()).queues[0]?.paused).toMatchObject({ actor: 'olga@example.org' });
    expect(queries).toBe(2);
  });

  it('refresh the snapshot when it reaches its maximum age', async () => {
    const names = async () => (await overview()).queues.map(({ name }) => name);
    expect(await names()).toEqual([]);
    await enqueue();
    nowMs += SNAPSHOT_MAX_AGE_MS - 1;
    expect(await names()).toEqual([]);
    nowMs += 1;
    expect(await names()).toEqual(['mail']);
    expect(queries).toBe(2);
  });

  it('accept an older snapshot for attention, so that open dashboards cause no extra queries', async () => {
    await overview();
    nowMs += 1499;
    await attention();
    expect(queries).toBe(1);
    nowMs += 1;
    await attention();
    expect(queries).toBe(2);
  });

  it('do not cache a failed query', async () => {
    const { queues } = store;
    store.queues = () => Promise.reject(new Error('lost'));
    await app.http.get(`${API}/overview`).expect(500);
    store.queues = queues;
    await enqueue();
    expect((await overview()).queues).toHaveLength(1);
  });

  it('find a new error with few jobs among more than a page of errors', async () => {
    for (let number = 0; number < OLD_ERRORS; number++) {
      await addDead(`Old${number}`);
      await addDead(`Old${number}`);
    }
    clock.setWall(HOUR_MS);
    await addDead('NewError');
    const { items, total } = await attention();
    expect(items).toMatchObject([
      {
        text: '1 job (send) in mail died of NewError: gone',
        severity: 'warning',
        tone: 'danger',
        kind: 'newError',
        error: {
          fingerprint: expect.any(String),
          errorClass: 'NewError',
          message: 'gone',
          count: 1,
          firstDeadAtMs: expect.any(Number),
          lastDeadAtMs: expect.any(Number),
          names: [{ name: 'send', count: 1 }],
          queues: [{ queue: 'mail', count: 1 }],
        },
      },
      { tone: 'danger', kind: 'deadJobs', jobs: 2 * OLD_ERRORS + 1, queues: 1, queue: 'mail' },
    ]);
    expect(total).toBe(2);
    const page = await app.http
      .get(`${API}/dead/groups?firstDeadFromMs=${SERVER_TIME_MS - 60_000}&limit=1`)
      .expect(200);
    expect(page.body).toMatchObject({ groups: [{ count: 1 }], total: { value: 1 } });
    await app.http.get(`${API}/dead/groups?firstDeadFromMs=soon`).expect(400);
  });

  it('list other kinds of item even when there are many new errors', async () => {
    clock.setWall(HOUR_MS);
    for (let number = 0; number < NEW_ERRORS; number++) await addDead(`New${number}`);
    const workers = Array.from({ length: NEW_ERRORS }, (_, number) => ({
      ...{
        name: `silent-${number}`,
        queues: ['mail'],
        busy: 1,
        free: 0,
        waiting: false,
        lastSeenAtMs: SERVER_TIME_MS - HOUR_MS,
      },
    }));
    store.workers = () => Promise.resolve(workers);
    await store.pause('mail', { actor: 'olga' });
    const fifty = (kind: string) => Array.from({ length: 50 }, () => kind);
    const { items, total } = await attention();
    const kinds = items.map(({ kind }) => kind);
    expect(kinds).toEqual(['failureRate', ...fifty('silentWorker'), ...fifty('newError'), 'deadJobs', 'pausedQueue']);
    expect(total).toBe(2 * NEW_ERRORS + 3);
  });
});
