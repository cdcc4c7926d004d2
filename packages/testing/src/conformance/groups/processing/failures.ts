import type { BackoffOptions } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { FAILURE, type Fixture, refOf, type TestGroup } from '../../fixture.js';

/** Fails a job `attempts` times and returns the delay before each retry. */
async function delaysOf(fixture: Fixture, backoff: BackoffOptions, attempts: number): Promise<number[]> {
  const delays: number[] = [];
  let job = await fixture.leased({ backoff, maxAttempts: null });
  for (let attempt = 1; attempt <= attempts; attempt++) {
    await fixture.fail(job);
    const { state, runAtMs, updatedAtMs, attempts: counted, attemptLog } = await fixture.job(job.id);
    expect(counted).toBe(attempt);
    // With a very short delay, the job may already be ready.
    expect(state === 'scheduled' || runAtMs === updatedAtMs).toBe(true);
    const waitsMs = runAtMs - (attemptLog.at(-1)?.endedAtMs ?? Number.NaN);
    delays.push(waitsMs);
    await fixture.time.advance(waitsMs);
    await fixture.eventually(async () => expect(await fixture.state(job.id)).toBe('ready'));
    job = await fixture.claimOne();
  }
  return delays;
}

export const failingRules: TestGroup = {
  async 'waits for the delay of a fixed backoff'(fixture) {
    expect(await delaysOf(fixture, { kind: 'fixed', baseMs: 70, maxMs: 1000, jitter: 'none' }, 3)).toEqual([
      70, 70, 70,
    ]);
    expect(await delaysOf(fixture, { kind: 'fixed', baseMs: 70, maxMs: 30, jitter: 'none' }, 2)).toEqual([30, 30]);
  },

  async 'adds up to a quarter to a fixed backoff by default'(fixture) {
    const delays = await delaysOf(fixture, { kind: 'fixed', baseMs: 80 }, 8);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(80);
    expect(Math.max(...delays)).toBeGreaterThan(80);
    expect(Math.max(...delays)).toBeLessThanOrEqual(100);
  },

  async 'doubles an exponential backoff up to its maximum'(fixture) {
    const backoff = { kind: 'exponential', baseMs: 20, maxMs: 100, jitter: 'none' } as const;
    expect(await delaysOf(fixture, backoff, 5)).toEqual([20, 40, 80, 100, 100]);
  },

  async 'waits between 0 and the backoff with full jitter'(fixture) {
    const backoff = { kind: 'exponential', baseMs: 40, maxMs: 100, jitter: 'full' } as const;
    const delays = await delaysOf(fixture, backoff, 4);
    for (const [index, maxMs] of [40, 80, 100, 100].entries()) {
      expect(delays[index]).toBeGreaterThanOrEqual(0);
      expect(delays[index]).toBeLessThanOrEqual(maxMs);
      expect(Number.isInteger(delays[index])).toBe(true);
    }
  },

  async 'waits between the base and three times the previous step with decorrelated jitter'(fixture) {
    const backoff = { kind: 'exponential', baseMs: 20, maxMs: 100, jitter: 'decorrelated' } as const;
    for (const [index, delayMs] of (await delaysOf(fixture, backoff, 4)).entries()) {
      expect(delayMs).toBeGreaterThanOrEqual(20);
      expect(delayMs).toBeLessThanOrEqual(Math.min(100, 20 * 3 ** (index + 1)));
      expect(Number.isInteger(delayMs)).toBe(true);
    }
  },

  async 'falls back to exponential for a named backoff'(fixture) {
    const backoff = { kind: 'named', name: 'webhook', baseMs: 20, maxMs: 30, jitter: 'none' } as const;
    expect(await delaysOf(fixture, backoff, 3)).toEqual([20, 30, 30]);
  },

  async 'passes the name of its backoff to the worker on every attempt'(fixture) {
    const first = await fixture.leased({ backoff: { kind: 'named', name: 'веб-хук' }, headers: { a: 'b' } });
    expect(first).toMatchObject({ backoffName: 'веб-хук', name: 'send', headers: { a: 'b' } });
    await fixture.fail(first, 7);
    await fixture.reopen('closed');
    await fixture.eventually(async () => expect(await fixture.state(first.id)).toBe('ready'));
    expect(await fixture.claimOne()).toMatchObject({ id: first.id, backoffName: 'веб-хук' });
    expect(await fixture.leased()).not.toHaveProperty('backoffName');
  },

  async 'keeps its backoff name among otherwise identical jobs'(fixture) {
    const names = ['a', 'b', 'a', undefined];
    await fixture.enqueue(
      ...names.map((name) => (name === undefined ? {} : { backoff: { kind: 'named' as const, name } })),
    );
    expect((await fixture.claim()).map(({ backoffName }) => backoffName)).toEqual(names);
  },

  async 'cannot be claimed until its backoff has elapsed'(fixture) {
    const deadlineMs = fixture.deadlineIn(3000);
    const job = await fixture.leased({ backoff: { kind: 'fixed', baseMs: 3000, maxMs: 3000, jitter: 'none' } });
    await fixture.fail(job);
    expect(await fixture.state(job.id)).toBe('scheduled');
    await fixture.justBefore(deadlineMs, async () => expect(await fixture.claim()).toEqual([]));
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.eventually(async () => expect(await fixture.claim()).toMatchObject([{ id: job.id, attempt: 2 }]));
  },

  async 'uses retryInMs instead of its backoff'(fixture) {
    const job = await fixture.leased();
    await fixture.fail(job, 30_000.5);
    const { runAtMs, updatedAtMs } = await fixture.job(job.id);
    expect(runAtMs - updatedAtMs).toBe(30_001);
  },

  async 'can be retried immediately'(fixture) {
    const job = await fixture.leased();
    await fixture.fail(job, 0);
    await fixture.eventually(async () => expect(await fixture.claim()).toMatchObject([{ id: job.id, attempt: 2 }]));
  },

  async 'is dead after its last attempt, with the error'(fixture) {
    const first = await fixture.leased({ maxAttempts: 2 });
    await fixture.fail(first, 0);
    await fixture.eventually(async () => expect(await fixture.state(first.id)).toBe('ready'));
    const second = await fixture.claimOne();
    expect(second.attempt).toBe(2);
    // retryInMs does not grant an extra attempt.
    await fixture.fail(second, 0, { class: 'RangeError', message: 'too far' });
    const job = await fixture.job(first.id);
    expect(job).toMatchObject({ state: 'dead', attempts: 2 });
    expect(job.lastError).toEqual({ class: 'RangeError', message: 'too far' });
    await fixture.time.advance(2000);
    expect(await fixture.claim()).toEqual([]);
  },

  async 'is dead immediately if it has one attempt or the worker says so'(fixture) {
    const single = await fixture.leased({ maxAttempts: 1 });
    await fixture.fail(single);
    expect(await fixture.state(single.id)).toBe('dead');
    const hopeless = await fixture.leased({ maxAttempts: null });
    await fixture.fail(hopeless, 'dead');
    expect(await fixture.job(hopeless.id)).toMatchObject({ state: 'dead', attempts: 1 });
  },

  async 'is retried indefinitely if maxAttempts is null'(fixture) {
    let job = await fixture.leased({ maxAttempts: null });
    for (let attempt = 1; attempt <= 12; attempt++) {
      await fixture.fail(job, 0);
      await fixture.eventually(async () => expect(await fixture.state(job.id)).toBe('ready'));
      job = await fixture.claimOne();
    }
    expect(await fixture.job(job.id)).toMatchObject({ state: 'leased', attempts: 13, maxAttempts: null });
  },

  async 'keeps every attempt with its error'(fixture) {
    const error = { class: 'TypeError', message: 'first line\nsecond line', stack: 'TypeError\n    at send' };
    const first = await fixture.leased({}, { worker: 'worker-1' });
    await fixture.fail(first, 0, error);
    await fixture.eventually(async () => expect(await fixture.state(first.id)).toBe('ready'));
    const second = await fixture.claimOne({ worker: 'worker-2' });
    await fixture.fail(second, 60_000);
    const { attemptLog, lastError } = await fixture.job(first.id);
    expect(attemptLog).toMatchObject([
      { attempt: 1, worker: 'worker-1', outcome: 'failed', error },
      { attempt: 2, worker: 'worker-2', outcome: 'failed', error: FAILURE },
    ]);
    expect(attemptLog[1]?.error).not.toHaveProperty('stack');
    expect(lastError).toEqual(FAILURE);
  },

  async 'can be cancelled by its handler, which records the reason but no failure'(fixture) {
    const ref = refOf(await fixture.leased({ maxAttempts: 1 }));
    const error = { class: 'CancelJob', message: 'the order was withdrawn' };
    expect(await fixture.fail(ref, 'cancel', error)).toBe('ok');
    const job = await fixture.job(ref.id);
    expect(job).toMatchObject({ state: 'cancelled', cancelCause: 'handler', attempts: 1, acts: [] });
    expect(job.attemptLog).toMatchObject([{ attempt: 1, outcome: 'cancelled', endedAtMs: job.updatedAtMs, error }]);
    expect(job).not.toHaveProperty('lastError');
    expect(await fixture.store.leases(10)).toEqual([]);
    expect(await fixture.claim()).toEqual([]);
    for (const call of [fixture.ack(ref), fixture.fail(ref), fixture.fail(ref, 'cancel'), fixture.release(ref)]) {
      expect(await call).toBe('cancelled');
    }
    const [queue] = await fixture.store.queues();
    expect(queue?.counts).toMatchObject({ cancelled: 1, dead: 0 });
    expect((await fixture.store.metrics()).totals).toMatchObject({ failed: 0, dead: 0 });
  },

  async 'shows the first line of its last error only while it waits for a retry'(fixture) {
    const job = await fixture.leased();
    expect(await fixture.job(job.id)).not.toHaveProperty('lastError');
    await fixture.fail(job, 60_000, { class: 'E', message: 'one\ntwo' });
    expect((await fixture.store.browse({}, { limit: 1 })).rows[0]?.lastError).toEqual({ class: 'E', message: 'one' });
    expect((await fixture.store.queues())[0]).toMatchObject({ retrying: 1, counts: { scheduled: 1 } });
    const again = await fixture.leased({ queue: 'other' });
    await fixture.fail(again, 0);
    await fixture.eventually(async () => expect(await fixture.state(again.id)).toBe('ready'));
    expect(await fixture.job(again.id)).not.toHaveProperty('lastError');
  },

  async 'has an oversized error truncated, not rejected'(fixture) {
    const long = 'é'.repeat(20_000);
    const job = await fixture.leased();
    expect(await fixture.fail(job, 'dead', { class: long, message: long, ...{ stack: long } })).toBe('ok');
    const error = (await fixture.job(job.id)).attemptLog[0]?.error;
    const limits = [
      [error?.class, STORE_LIMITS.errorClassBytesMax],
      [error?.message, STORE_LIMITS.errorMessageBytesMax],
      [error?.stack, STORE_LIMITS.errorStackBytesMax],
    ] as const;
    for (const [text, bytesMax] of limits) {
      expect(text).toBe('é'.repeat(Math.floor(bytesMax / 2)));
    }
  },
};
