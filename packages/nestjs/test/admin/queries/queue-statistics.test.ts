import type { JobError, NewJob, QueueStatisticsResponse } from '@holdfast/contract';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { type AdminApp, PLATFORMS, startAdminApp, viewer } from '../admin-app.js';

const ROUTE = '/admin/queues/api/v1/queues/statistics';
const QUEUE = '../eu/mail.v2 100%25+&#';

describe.each(PLATFORMS)('GET queues/statistics on %s', (platform) => {
  let clock: VirtualClock;
  let store: MemoryStore;
  let app: AdminApp;

  beforeEach(async () => {
    clock = new VirtualClock();
    store = memoryStore({ clock, random: new SeededRandom(1) });
    app = await startAdminApp(platform, { settings: viewer, store, monotonicMs: () => clock.monotonicMs() });
  });
  afterEach(async () => {
    await app.close();
    await store.close();
  });

  const get = (queue = QUEUE) => app.http.get(ROUTE).query({ queue });
  const statistics = async (): Promise<QueueStatisticsResponse> => (await get().expect(200)).body;
  const enqueue = (count: number, job: Partial<NewJob> = {}) =>
    store.enqueue(Array.from({ length: count }, () => ({ queue: QUEUE, name: 'send', payload: '{}', ...job })));
  const claim = (limit: number) => store.claim({ queues: [QUEUE], limit, leaseMs: 600_000, worker: 'w1' });
  const fail = async (error: JobError, then: 'dead' | { retryInMs: number }) =>
    store.fail((await claim(1)).map(({ id, token }) => ({ id, token, error, then })));

  it('reports wait and run time percentiles, without the delay of a job', async () => {
    await enqueue(100, { delayMs: 60_000 });
    await clock.advance(60_250);
    const startedAtMs = clock.now();
    for (const job of await claim(100)) {
      await clock.advance(10);
      await store.ack([job]);
    }
    await enqueue(101, { name: 'bounce' });
    const { timings, names } = await statistics();
    const run = { p50Ms: 500, p95Ms: 950, p99Ms: 990, maxMs: 1000 };
    const wait = { p50Ms: 250, p95Ms: 250, p99Ms: 250, maxMs: 250 };
    expect(timings).toEqual({ fromMs: startedAtMs + 10, toMs: startedAtMs + 1000, wait, run });
    expect(names).toEqual([
      { name: 'bounce', newest: 101, completed: 0 },
      { name: 'send', newest: 99, completed: 100, run },
    ]);
  });

  it('times only the successful attempt of a job that was retried', async () => {
    await enqueue(1);
    await fail({ class: 'Error', message: 'busy' }, { retryInMs: 30_000 });
    await clock.advance(30_040);
    const jobs = await claim(1);
    await clock.advance(7);
    await store.ack(jobs);
    expect((await statistics()).timings).toMatchObject({ wait: { maxMs: 40 }, run: { maxMs: 7 } });
  });

  it('groups the errors of dead and retrying jobs, most recent first, and redacts them', async () => {
    const [, , last] = await enqueue(3);
    await fail({ class: 'LoginError', message: 'rejected password=hunter2' }, 'dead');
    await clock.advance(1);
    await fail({ class: 'MailError', message: 'no mailbox a@example.org' }, 'dead');
    await clock.advance(1);
    await fail({ class: 'MailError', message: 'no mailbox b@example.org' }, { retryInMs: 60_000 });
    await enqueue(5, { delayMs: 60_000 });
    const { sample, errors, timings } = await statistics();
    expect(sample).toEqual({ newest: 8, completed: 0, dead: 2, retrying: 1 });
    expect(timings).toBeUndefined();
    expect(errors).toMatchObject([
      { message: 'no mailbox b@example.org', dead: 1, retrying: 1, jobId: last?.id, atMs: clock.now() },
      { errorClass: 'LoginError', message: expect.not.stringContaining('hunter2'), dead: 1, retrying: 0 },
    ]);
  });

  it('samples fewer completed jobs when their payloads are large', async () => {
    await enqueue(12, { payload: 'x'.repeat(1024 * 1024) });
    await store.ack(await claim(12));
    expect((await statistics()).sample).toMatchObject({ newest: 12, completed: 8 });
  });

  it('shares one sample between requests for five seconds', async () => {
    await enqueue(1);
    const browse = vi.spyOn(store, 'browse');
    await Promise.all([statistics(), statistics()]);
    await enqueue(1);
    expect((await statistics()).sample.newest).toBe(1);
    expect(browse).toHaveBeenCalledTimes(1);
    await clock.advance(5000);
    expect((await statistics()).sample.newest).toBe(2);
  });

  it('rejects a missing or unknown queue, and finds the queue as soon as it exists', async () => {
    expect((await app.http.get(ROUTE).expect(400)).body).toMatchObject({ field: 'queue' });
    expect((await get().expect(404)).body).toMatchObject({ code: 'QUEUE_NOT_FOUND' });
    await enqueue(1);
    expect((await statistics()).queue).toBe(QUEUE);
  });
});
