import { CursorInvalidError, ScheduleDeclaredError, ScheduleNotFoundError } from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { afterEach, describe, expect, it } from 'vitest';
import { expectWarnings } from '../../test/expect-warnings.js';
import {
  closeRunning,
  DAY_MS,
  HOUR_MS,
  hourly,
  MINUTE_MS,
  running,
  START_MS,
  setUp,
  storeUnknownZone,
  withCommit,
} from '../../test/schedules/schedule-fixture.js';
import { Queue } from '../producer/queue.js';
import { startWorker } from '../start-worker.js';

afterEach(closeRunning);

describe('ticks', () => {
  it('are handled by a plain worker, which passes the tick beside the headers', async () => {
    const { clock, store, queue } = setUp();
    const seen = [];
    const worker = startWorker({ store, clock, queue: 'reports', handler: (job) => void seen.push(job) });
    await queue.schedule('sum', { ...hourly, headers: { tenant: 'a' } });
    await clock.advance(HOUR_MS);
    expect(seen).toMatchObject([
      { name: 'sum', payload: null, schedule: { key: 'sum', tickAtMs: START_MS + HOUR_MS } },
    ]);
    expect(seen[0].headers).toEqual({ tenant: 'a' });
    await worker.close();
    await clock.advance(HOUR_MS);
    expect(await queue.counts()).toMatchObject({ ready: 0, completed: 1 });
  });

  it('are left alone by a worker with scheduler: false', async () => {
    const { clock, store, queue, minutes } = setUp();
    running.push(startWorker({ store, clock, queue: 'reports', handler: () => {}, scheduler: false }));
    await queue.schedule('sum', hourly);
    await clock.advance(HOUR_MS);
    expect(await minutes()).toEqual([]);
  });

  it('cause no writes in a store without schedules', async () => {
    const { clock, store, start, events } = setUp();
    const scheduler = await start(
      {},
      withCommit(store, () => Promise.reject(new Error('must not write'))),
    );
    await clock.advance(HOUR_MS);
    await scheduler.close();
    expect(events).toEqual([]);
    expect(clock.timers).toBe(0);
  });

  it('stay due while the store rejects their jobs, which is reported once', async () => {
    expectWarnings('"scheduler" has failed 3 times in a row: full', '"scheduler" has recovered');
    const { clock, store, queue, start, events, minutes } = setUp();
    let isFull = true;
    await queue.schedule('sum', hourly);
    await start(
      {},
      withCommit(store, (change) => (isFull ? Promise.reject(new Error('full')) : store.commit(change))),
    );
    await clock.advance(HOUR_MS + 2 * MINUTE_MS);
    expect((await queue.getSchedule('sum')).warnings).toEqual([{ kind: 'overdue', dueAtMs: START_MS + HOUR_MS }]);
    isFull = false;
    await clock.advance(5000);
    expect(await minutes()).toEqual([60]);
    expect(events.map(({ name }) => name)).toEqual(['error', 'tick']);
  });

  it('are counted only up to 1,000 after a long outage', async () => {
    const { clock, queue, start, minutes } = setUp();
    await queue.schedule('sum', { cron: '* * * * *' });
    clock.setWall(365 * DAY_MS);
    await start();
    expect(await minutes()).toEqual([365 * 1440]);
    expect((await queue.getSchedule('sum')).outcomes[1]).toMatchObject({ kind: 'missed', count: 1000, atLeast: true });
  });

  it('are all caught up when their jobs need several commits', async () => {
    const { clock, queue, start, events } = setUp();
    const options = { everyMs: 1000, missed: 'all', missedMax: 150, overlap: 'allow', payload: 'x'.repeat(60_000) };
    for (const key of ['a', 'b', 'c']) await queue.schedule(key, options);
    clock.setWall(150_000);
    await start();
    expect(events.filter(({ name }) => name === 'error')).toEqual([]);
    expect((await queue.counts()).ready).toBe(450);
    const { outcomes } = await queue.getSchedule('c');
    const { schedule } = await queue.job(outcomes[19].jobId);
    expect(schedule).toEqual({ key: 'c', tickAtMs: START_MS + 131_000 });
  });

  it('are spread by jitter, which does not move the tick', async () => {
    const { clock, queue, start, jobs } = setUp();
    for (let tenant = 0; tenant < 20; tenant++) await queue.schedule(`t${tenant}`, { ...hourly, jitterMs: MINUTE_MS });
    await start();
    await clock.advance(HOUR_MS);
    const all = await jobs();
    const delays = all.map(({ runAtMs }) => runAtMs - START_MS - HOUR_MS);
    expect(new Set(all.map(({ minute }) => minute))).toEqual(new Set([60]));
    expect(new Set(delays).size).toBeGreaterThan(15);
    expect(delays.filter((ms) => ms < 0 || ms >= MINUTE_MS)).toEqual([]);
  });

  it('keep a binary payload', async () => {
    const codec = { encode: (value) => Uint8Array.from(value), decode: (bytes) => [...bytes] };
    const { clock, queue, start, jobs } = setUp({ codec });
    await queue.schedule('sum', { ...hourly, payload: [0, 255] });
    await start();
    await clock.advance(HOUR_MS);
    expect([...(await jobs())[0].payload]).toEqual([0, 255]);
    expect((await queue.schedule('sum', { ...hourly, payload: [0, 255] })).outcome).toBe('unchanged');
  });

  it('of other schedules go on when one cannot be evaluated', async () => {
    const { clock, store, queue, start, events, jobs, all } = setUp();
    for (const key of ['broken', 'fine']) await queue.schedule(key, hourly);
    await storeUnknownZone(store);
    await start();
    await clock.advance(HOUR_MS + 90_000);
    expect(await jobs()).toMatchObject([{ name: 'fine' }]);
    expect(events[0]).toMatchObject({ name: 'error', schedule: { key: 'broken' }, error: { argument: 'zone' } });
    expect(await all.warnings()).toMatchObject([{ key: 'broken', warnings: [{ kind: 'overdue' }] }]);
  });

  it('are planned again after the clock was a year ahead', async () => {
    const { clock, queue, start, events, minutes } = setUp();
    await queue.schedule('sum', { cron: '@daily', overlap: 'allow' });
    await start();
    clock.setWall(365 * DAY_MS);
    await clock.advance(5 * HOUR_MS);
    clock.setWall(-365 * DAY_MS);
    await clock.advance(19 * HOUR_MS);
    expect(await minutes()).toEqual([365 * 1440, 1440]);
    expect(events.filter(({ name }) => name === 'clockReset')).toEqual([{ name: 'clockReset', schedules: 1 }]);
  });
});

describe('a waiting tick', () => {
  const waiting = { cron: '* * * * *', overlap: 'wait' };

  it('is taken over when the waiting process stops', async () => {
    const { clock, queue, start, minutes, completeOne } = setUp();
    await queue.schedule('sum', waiting);
    const first = await start();
    await clock.advance(2 * MINUTE_MS);
    await first.close();
    await start();
    await completeOne();
    await clock.advance(5000);
    expect(await minutes()).toEqual([1, 2]);
  });

  it('does not spin on a job that was moved to another queue', async () => {
    const { clock, store, queue, start, minutes } = setUp();
    let commits = 0;
    await queue.schedule('sum', waiting);
    await start(
      {},
      withCommit(store, (change) => (commits++ < 100 ? store.commit(change) : new Promise(() => {}))),
    );
    await clock.advance(MINUTE_MS);
    await queue.transfer('allReady', 'other');
    await clock.advance(2 * MINUTE_MS);
    expect(await minutes()).toEqual([1]);
    expect(commits).toBeLessThan(20);
  });

  it('survives new timing', async () => {
    const { clock, queue, start, minutes, completeOne } = setUp();
    await queue.schedule('sum', waiting);
    await start();
    await clock.advance(4.5 * MINUTE_MS);
    await queue.schedule('sum', { ...waiting, cron: '*/10 * * * * *' });
    await settled();
    await completeOne();
    expect(await minutes()).toEqual([1, 4]);
    const counts = { enqueued: 2, missed: 2 };
    expect(await queue.getSchedule('sum')).toMatchObject({ counts, nextAtMs: clock.now() + 10_000 });
  });
});

describe('actions', () => {
  it('handle a due tick under the old definition before new timing applies', async () => {
    const { clock, queue, jobs } = setUp();
    await queue.schedule('sum', { ...hourly, payload: 'old' });
    clock.setWall(HOUR_MS + 1);
    const { nextAtMs } = await queue.schedule('sum', { cron: '30 * * * *', payload: 'new' });
    expect(await jobs()).toMatchObject([{ minute: 60, payload: '"old"' }]);
    expect(nextAtMs).toBe(START_MS + 90 * MINUTE_MS);
  });

  it('run a paused schedule now, and later ticks overlap with that job', async () => {
    const { clock, queue, start, all } = setUp();
    await queue.schedule('sum', { ...hourly, runsMax: 1 });
    await start();
    expect([await queue.pauseSchedule('sum'), await queue.pauseSchedule('sum')]).toEqual([true, false]);
    const { id } = await queue.runScheduleNow('sum', { actor: 'ada', reason: 'check' });
    expect([await queue.resumeSchedule('sum'), await queue.resumeSchedule('sum')]).toEqual([true, false]);
    await clock.advance(3 * HOUR_MS);
    const [schedule] = await all.warnings();
    expect(schedule.warnings).toEqual([{ kind: 'skipping', ticks: 3, jobId: id }]);
    expect(schedule.counts).toEqual({ enqueued: 0, skipped: 3, missed: 0 });
    expect(schedule.actions[1]).toEqual({ kind: 'runNow', actor: 'ada', reason: 'check', atMs: START_MS });
    await queue.cancel([id]);
    await clock.advance(HOUR_MS);
    expect(await all.warnings()).toEqual([]);
    expect(await queue.getSchedule('sum')).toMatchObject({ status: 'finished', nextTicks: [] });
  });

  it('backfill a half-open range once for a request id', async () => {
    const { clock, queue, minutes } = setUp();
    clock.setWall(DAY_MS);
    const { nextAtMs } = await queue.schedule('sum', hourly);
    const backfill = () => queue.backfill('sum', START_MS, START_MS + 3 * HOUR_MS, { requestId: 'once' });
    expect(await backfill()).toEqual(await backfill());
    expect(await minutes()).toEqual([0, 60, 120]);
    const actions = [{ kind: 'backfill', backfill: { jobs: 3 } }, { kind: 'create' }];
    expect(await queue.getSchedule('sum')).toMatchObject({ nextAtMs, outcomes: [], actions });
  });

  it('reject a backfill with future ticks or too many', async () => {
    const { queue, minutes } = setUp();
    await queue.schedule('sum', { everyMs: 1000 });
    await expect(queue.backfill('sum', START_MS - 5000, START_MS + 1001)).rejects.toThrow('is in the future');
    await expect(queue.backfill('sum', 0, START_MS)).rejects.toThrow('more than 10000 ticks');
    expect(await minutes()).toEqual([]);
  });

  it('say for 30 days who removed a schedule, and leave its jobs', async () => {
    const { clock, queue, start } = setUp();
    await queue.schedule('sum', hourly);
    await queue.runScheduleNow('sum');
    expect(await queue.removeSchedule('sum', { actor: 'ada', reason: 'obsolete' })).toBe(true);
    expect(await queue.removeSchedule('sum')).toBe(false);
    expect((await queue.counts()).ready).toBe(1);
    await expect(queue.pauseSchedule('sum')).rejects.toThrow(
      '"ada" removed it at 2027-01-01T00:00:00.000Z ("obsolete")',
    );
    clock.setWall(30 * DAY_MS);
    await start();
    const error = await queue.runScheduleNow('sum').catch((thrown) => thrown);
    expect(error).toBeInstanceOf(ScheduleNotFoundError);
    expect(error.removed).toBeUndefined();
  });

  it('list the schedules of one queue in pages', async () => {
    const { store, queue, all } = setUp();
    for (const key of ['b', 'a2', 'a1']) await queue.schedule(key, hourly);
    await new Queue('reports"a', { store }).schedule('a3', hourly);
    const first = await queue.schedules({ keyPrefix: 'a', limit: 1 });
    const second = await queue.schedules({ keyPrefix: 'a', cursor: first.next });
    expect([first, second]).toMatchObject([
      { schedules: [{ key: 'a1' }], total: 2 },
      { schedules: [{ key: 'a2' }], total: 2 },
    ]);
    expect(second.next).toBeUndefined();
    expect((await all.list()).total).toBe(4);
    await expect(queue.schedules({ cursor: 'nonsense' })).rejects.toThrow(CursorInvalidError);
  });
});

describe('a declared schedule', () => {
  it('has the definition of the last process to start, until that process ends', async () => {
    const { clock, queue, start } = setUp();
    await start({ sum: { ...hourly, payload: 'old' } });
    const newer = await start({ sum: { ...hourly, payload: 'new' } });
    await clock.advance(10 * MINUTE_MS);
    expect((await queue.getSchedule('sum')).job.payload).toBe('new');
    await newer.close();
    await clock.advance(MINUTE_MS);
    expect(await queue.getSchedule('sum')).toMatchObject({ job: { payload: 'old' }, actions: [{}, {}, {}] });
  });

  it('becomes undeclared when its process dies, and only then can a call remove it', async () => {
    const { clock, queue, start, minutes, all } = setUp();
    const killed = await start({ sum: hourly });
    await start();
    await expect(queue.removeSchedule('sum')).rejects.toThrow(ScheduleDeclaredError);
    await expect(queue.schedule('sum', hourly)).rejects.toThrow(ScheduleDeclaredError);
    killed.stop();
    await clock.advance(2 * HOUR_MS);
    expect(await minutes()).toEqual([]);
    expect(await all.warnings()).toMatchObject([{ status: 'undeclared', warnings: [{ kind: 'undeclared' }] }]);
    expect(await queue.removeSchedule('sum')).toBe(true);
    expect(await all.warnings()).toEqual([]);
  });

  it('can be added to a running scheduler, but not twice', async () => {
    const { clock, queue, start, minutes } = setUp();
    const scheduler = await start();
    await scheduler.declare(queue, 'sum', { everyMs: 30_000 });
    await expect(scheduler.declare(queue, 'sum', hourly)).rejects.toThrow(/key must be unique.* received 'sum'/);
    await clock.advance(30_000);
    expect(await minutes()).toEqual([0.5]);
  });
});
