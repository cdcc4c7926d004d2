/** The records and hashes in this file were made by release 0.5.0. */
import { levelsOf, requestFingerprint, STORE_LIMITS } from '@holdfast/contract/internal';
import { afterEach, describe, expect, it } from 'vitest';
import { closeRunning, HOUR_MS, hourly, START_MS, setUp } from '../../../test/schedules/schedule-fixture.js';
import { backfillJobs } from '../backfill.js';
import { decodeRecord, definitionHash } from './schedule-record.js';

const namespace = 'holdfast.schedules';
const OPTIONS = {
  ...hourly,
  maxAttempts: 3,
  retryForMs: 60_000,
  expiresInMs: 9000,
  headers: { tenant: 'a' },
  group: 'g',
};
const JOB = {
  name: 'a',
  payload: 'null',
  maxAttempts: 3,
  expiresInMs: 9000,
  headers: { 'holdfast-options': 'expiresInMs=9000', 'holdfast-retry-for': '60000', tenant: 'a' },
  group: 'g',
};
const JOB_HASH = 'HcHA_-0jLQG11Q-fVP1MSxN13sfK3Mx1BHi5MaxYDpw';
const WITHOUT_RECORDED_EXPIRY = { name: 'b', payload: 'null', maxAttempts: 20, expiresInMs: 9000 };

afterEach(closeRunning);

async function scheduled(options: object = OPTIONS) {
  const fixture = setUp();
  const { store, queue } = fixture;
  await queue.schedule('a', options);
  const entry = async () => (await store.entries({ namespace, prefix: '', limit: 1 })).entries[0];
  async function rewrite(fields: object): Promise<void> {
    const { key, value, dueAtMs } = await entry();
    await store.commit({
      writes: [{ namespace, key, dueAtMs, value: JSON.stringify({ ...JSON.parse(value), ...fields }) }],
    });
  }
  const runNow = async () => store.job((await queue.runScheduleNow('a')).id);
  return { ...fixture, entry, rewrite, runNow };
}

describe('release 0.5.0', () => {
  it('finds the job that it would have stored, and computes the same hash', async () => {
    const { entry } = await scheduled();
    expect(JSON.parse((await entry()).value).job).toEqual(JOB);
    expect(definitionHash(decodeRecord(await entry()))).toBe(JOB_HASH);
  });

  it('finds the full jitter that it gives to a fixed backoff, until the schedule is next defined', async () => {
    const options = { ...hourly, backoff: { kind: 'fixed', baseMs: 5000 } };
    const { entry, rewrite, queue, runNow } = await scheduled(options);
    expect(JSON.parse((await entry()).value).job.backoff).toEqual({ ...options.backoff, maxMs: 5000, jitter: 'full' });
    await rewrite({ jobFacts: undefined });
    expect((await runNow()).backoff.jitter).toBe('full');
    const outcomes = [(await queue.schedule('a', options)).outcome, (await queue.schedule('a', options)).outcome];
    expect(outcomes).toEqual(['updated', 'unchanged']);
    expect((await runNow()).backoff.jitter).toBe('additive');
  });

  it('has space for the header that it adds to a tick', async () => {
    const headers = { a: 'x'.repeat(STORE_LIMITS.headersBytesMax - 40) };
    const { entry, queue, runNow } = await scheduled({ ...OPTIONS, headers });
    expect(JSON.parse((await entry()).value).job.headers).toEqual(headers);
    expect(await runNow()).toMatchObject({ headers, meta: { retryForMs: 60_000 } });
    const more = { ...headers, b: 'x'.repeat(30) };
    await expect(queue.schedule('a', { ...hourly, headers: more })).rejects.toMatchObject({ argument: 'headers' });
  });

  it('can replace the job, although it leaves the facts of the previous one', async () => {
    const { rewrite, runNow } = await scheduled();
    await rewrite({ job: { name: 'a', payload: 'null', headers: { 'holdfast-retry-for': '5000' } } });
    const { levels, meta, headers } = await runNow();
    expect([levels, meta, headers]).toEqual([0, { retryForMs: 5000, schedule: expect.anything() }, undefined]);
  });
});

describe('a schedule of release 0.5.0', () => {
  it('shows its options, and gives its ticks the same idempotency keys and request fingerprints', async () => {
    const { entry, rewrite, queue } = await scheduled();
    await rewrite({ job: JOB, jobFacts: undefined });
    const { cron: _, ...options } = OPTIONS;
    expect((await queue.getSchedule('a')).job).toEqual({ name: 'a', payload: null, ...options });
    const ticks = backfillJobs(decodeRecord(await entry()), START_MS - 2 * HOUR_MS, START_MS, START_MS);
    expect(ticks[0].meta.scheduleId).toBe('fc6d11d1971553948162d872532921d4');
    expect(requestFingerprint(ticks)).toBe('bd322f64e585547cdca0380b26ee9764');
  });

  it('keeps its stored job and its hash when a tick is handled', async () => {
    const { entry, rewrite, start, clock, jobs } = await scheduled();
    await rewrite({ job: WITHOUT_RECORDED_EXPIRY, jobFacts: undefined });
    await start();
    await clock.advance(HOUR_MS);
    expect(await jobs()).toMatchObject([{ levels: 0, meta: { expiresInMs: 9000, levels: { maxAttempts: 'call' } } }]);
    expect(JSON.parse((await entry()).value).job).toEqual(WITHOUT_RECORDED_EXPIRY);
    expect(definitionHash(decodeRecord(await entry()))).toBe('3M0JHEli5B8N0oQGRfbd0NIq_tD2vWF1HpnC7Kl9Khw');
  });

  it('gets its levels when it is next defined', async () => {
    const { rewrite, queue, runNow } = await scheduled();
    await rewrite({ job: JOB, jobFacts: undefined });
    const outcomes = [(await queue.schedule('a', OPTIONS)).outcome, (await queue.schedule('a', OPTIONS)).outcome];
    expect(outcomes).toEqual(['updated', 'unchanged']);
    expect(levelsOf(await runNow())).toMatchObject({ maxAttempts: 'call', priority: 'builtIn' });
  });
});
