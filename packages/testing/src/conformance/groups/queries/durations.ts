import type { JobId, LastAttempt, LeasedJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, present, refOf, type TestGroup } from '../../fixture.js';
import { BY } from '../flows/flow-fixture.js';
import { found } from './search.js';

const HOUR_MS = 3_600_000;
/** Long enough to tell attempts apart on a real clock. */
const TICK_MS = 20;

/** The store's `lastAttempts`. Skips the test if the store does not support it. */
async function readerOf(fixture: Fixture): Promise<(...ids: JobId[]) => Promise<LastAttempt[]>> {
  const { store } = fixture;
  return async (...ids) => present(await store.lastAttempts(ids));
}

/** The duration that the job's timeline shows. */
async function loggedMs(fixture: Fixture, id: JobId): Promise<number> {
  const { startedAtMs, endedAtMs } = present((await fixture.job(id)).attemptLog.at(-1));
  return present(endedAtMs) - startedAtMs;
}

/** Jobs that have died one after the other, each after a longer attempt than the one before. */
async function deadAtIntervals(fixture: Fixture, payloads: readonly string[]): Promise<JobId[]> {
  await fixture.enqueue(...payloads.map((payload) => ({ payload })));
  const jobs = await fixture.claim({ limit: payloads.length });
  for (const job of jobs) {
    await fixture.time.advance(TICK_MS);
    await fixture.fail(job, 'dead');
  }
  return jobs.map(({ id }) => id);
}

export const durationRules: TestGroup = {
  async 'reports and finds the duration of the last attempt, however it ended'(fixture) {
    const read = await readerOf(fixture);
    const endings: ((job: LeasedJob) => Promise<unknown>)[] = [
      (job) => fixture.ack(job),
      (job) => fixture.fail(job, 'dead'),
      (job) => fixture.fail(job, 'cancel'),
      (job) => fixture.fail(job, HOUR_MS),
      (job) => fixture.release(job, HOUR_MS),
      ({ id }) => fixture.store.cancel({ ids: [id] }, BY),
    ];
    await fixture.enqueue(...endings.map(() => ({})));
    const jobs = await fixture.claim({ limit: endings.length });
    for (const [index, end] of endings.entries()) {
      await fixture.time.advance(TICK_MS);
      await end(present(jobs[index]));
    }
    for (const { id } of jobs) {
      const durationMs = await loggedMs(fixture, id);
      expect(await read(id)).toEqual([{ durationMs }]);
      expect(await found(fixture, { durationMinMs: durationMs, durationMaxMs: durationMs })).toEqual([id]);
    }
  },

  async 'reports the last attempts of jobs with large results, in input order'(fixture) {
    const read = await readerOf(fixture);
    const ids: JobId[] = [];
    for (let count = 0; count < 4; count++) {
      const job = await fixture.leased();
      await fixture.time.advance(count * TICK_MS);
      await fixture.ack(job, 'x'.repeat(250_000));
      ids.unshift(job.id);
    }
    const logged = await Promise.all(ids.map((id) => loggedMs(fixture, id)));
    expect(await read(...ids)).toEqual(logged.map((durationMs) => ({ durationMs })));
  },

  async 'has no duration for a job that is running or has never started'(fixture) {
    const read = await readerOf(fixture);
    const first = await fixture.leased();
    await fixture.store.note([{ ...refOf(first), progress: '10' }]);
    await fixture.fail(first, 0);
    const running = await fixture.claimOne();
    const [waiting, cancelled] = [await fixture.add(), await fixture.add()];
    await fixture.store.cancel({ ids: [cancelled] }, BY);
    expect(await read(running.id, waiting, cancelled, 'unknown')).toEqual([{}, {}, {}, {}]);
    await fixture.store.note([{ ...refOf(running), progress: '20' }]);
    expect(await read('unknown', running.id)).toEqual([{}, { progress: '20' }]);
    expect(await found(fixture, { durationMinMs: 0 })).toEqual([]);
    expect(await found(fixture, { durationMaxMs: HOUR_MS })).toEqual([]);
  },

  async 'keeps the duration of a retried job until its next attempt'(fixture) {
    const read = await readerOf(fixture);
    const id = present((await deadAtIntervals(fixture, ['1']))[0]);
    const durationMs = await loggedMs(fixture, id);
    await fixture.time.advance(TICK_MS);
    await fixture.store.redrive({ ids: [id] }, BY);
    await fixture.store.reprioritise({ ids: [id] }, 3, BY);
    expect(await read(id)).toEqual([{ durationMs }]);
    expect(await found(fixture, { state: 'ready', durationMinMs: durationMs })).toEqual([id]);
    await fixture.ack(await fixture.claimOne());
    expect(await read(id)).toEqual([{ durationMs: await loggedMs(fixture, id) }]);
  },

  async 'reports a duration of 0 if the clock was set back during the attempt'(fixture) {
    const read = await readerOf(fixture);
    const job = await fixture.leased();
    await fixture.setWall(-5000);
    await fixture.ack(job);
    expect(await read(job.id)).toEqual([{ durationMs: 0 }]);
    expect(await found(fixture, { durationMaxMs: 0 })).toEqual([job.id]);
  },

  async 'combines a duration with other conditions, and counts every job that it scans'(fixture) {
    await readerOf(fixture);
    const [, slow, slowest] = await deadAtIntervals(fixture, ['"red"', '"red"', '"blue"']);
    await fixture.add({ payload: '"red"' });
    const durationMinMs = await loggedMs(fixture, present(slow));
    const page = await fixture.store.browse({ durationMinMs }, { limit: 10 });
    expect(page).toMatchObject({ rows: [{ id: slowest }, { id: slow }], scan: { scanned: 4, exhausted: true } });
    expect(await found(fixture, { durationMinMs, durationMaxMs: durationMinMs - 2 })).toEqual([]);
    expect(await found(fixture, { durationMinMs, queue: 'mail', errorText: 'no such text' })).toEqual([]);
    expect(await found(fixture, { durationMinMs, text: 'red', queue: 'mail', state: 'dead' })).toEqual([slow]);
  },

  async 'plans and acts on exactly the jobs of a duration'(fixture) {
    await readerOf(fixture);
    const ids = await deadAtIntervals(fixture, ['1', '2']);
    const all = { state: 'dead', durationMinMs: await loggedMs(fixture, present(ids[1])) } as const;
    const { asOf, samples } = await fixture.store.plan({ all });
    expect(samples).toEqual([ids[1]]);
    await fixture.store.redrive({ all, asOf, limit: 10 }, BY);
    expect(await Promise.all(ids.map((id) => fixture.state(id)))).toEqual(['dead', 'ready']);
  },
};
