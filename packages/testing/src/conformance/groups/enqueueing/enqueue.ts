import type { NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { JOB, present, untyped } from '../../fixture.js';

export const enqueueRules: TestGroup = {
  async 'returns an id and state for each job, in input order'({ store }) {
    const results = await store.enqueue([
      { ...JOB, payload: 'a' },
      { ...JOB, payload: 'b', delayMs: 60_000 },
      { ...JOB, payload: 'c' },
    ]);
    expect(results.map(({ state }) => state)).toEqual(['ready', 'scheduled', 'ready']);
    expect(new Set(results.map(({ id }) => id)).size).toBe(3);
    const payloads = await Promise.all(results.map(async ({ id }) => (await store.job(id))?.payload));
    expect(payloads).toEqual(['a', 'b', 'c']);
  },

  async 'accepts an empty list'({ store }) {
    expect(await store.enqueue([])).toEqual([]);
    expect(await store.queues()).toEqual([]);
  },

  async 'applies defaults'(fixture) {
    const [result] = await fixture.store.enqueue([{ queue: 'mail', name: 'send', payload: 'hello' }]);
    const job = await fixture.job(present(result).id);
    expect(job).toMatchObject({
      queue: 'mail',
      name: 'send',
      state: 'ready',
      priority: 0,
      attempts: 0,
      maxAttempts: 20,
    });
    expect(job).toMatchObject({ payload: 'hello', payloadBytes: 5, attemptLog: [], acts: [] });
    expect(job.runAtMs).toBe(job.enqueuedAtMs);
    expect(job.updatedAtMs).toBe(job.enqueuedAtMs);
    expect(job).not.toHaveProperty('result');
    expect(job).not.toHaveProperty('lease');
    expect(job).not.toHaveProperty('lastError');
  },

  async 'applies the defaults to a priority or backoff of null'(fixture) {
    const unset = untyped<NewJob>({ ...JOB, priority: null, backoff: null });
    const [result] = await fixture.store.enqueue([unset]);
    const job = await fixture.job(present(result).id);
    expect([job.priority, job.backoff]).toEqual([0, undefined]);
  },

  async 'stores the given options'(fixture) {
    const job = await fixture.job(await fixture.add({ priority: 7, maxAttempts: 3 }));
    expect(job).toMatchObject({ priority: 7, maxAttempts: 3 });
    expect(await fixture.job(await fixture.add({ maxAttempts: null }))).toMatchObject({ maxAttempts: null });
  },

  async 'schedules by delayMs, rounded up, or by runAtMs'(fixture) {
    const first = await fixture.job(await fixture.add({ delayMs: 60_000.2 }));
    expect(first.state).toBe('scheduled');
    expect(first.runAtMs).toBe(first.enqueuedAtMs + 60_001);
    const runAtMs = first.enqueuedAtMs + 90_000;
    const [second] = await fixture.enqueue({ runAtMs });
    expect(present(second).state).toBe('scheduled');
    expect((await fixture.job(present(second).id)).runAtMs).toBe(runAtMs);
  },

  async 'treats a time in the past as now'(fixture) {
    const [result] = await fixture.enqueue({ runAtMs: 0 });
    expect(present(result).state).toBe('ready');
    const job = await fixture.job(present(result).id);
    expect(job.runAtMs).toBe(job.enqueuedAtMs);
    expect((await fixture.enqueue({ delayMs: 0 }))[0]?.state).toBe('ready');
  },

  async 'accepts up to enqueueJobsMax jobs in one call'(fixture) {
    const { enqueueJobsMax } = fixture.store.capabilities;
    const results = await fixture.enqueue(...Array.from({ length: enqueueJobsMax }, () => ({})));
    expect(new Set(results.map(({ id }) => id)).size).toBe(enqueueJobsMax);
    const [queue] = await fixture.store.queues();
    expect(queue?.counts.ready).toBe(enqueueJobsMax);
  },

  async 'issues unique ids to concurrent calls'(fixture) {
    const results = await Promise.all(Array.from({ length: 100 }, () => fixture.enqueue({}, {})));
    expect(new Set(results.flat().map(({ id }) => id)).size).toBe(200);
  },
};
