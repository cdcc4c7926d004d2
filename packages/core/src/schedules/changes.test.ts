import { afterEach, describe, expect, it } from 'vitest';
import {
  closeRunning,
  HOUR_MS,
  hourly,
  MINUTE_MS,
  START_MS,
  setUp,
  storeUnknownZone,
} from '../../test/schedules/schedule-fixture.js';

afterEach(closeRunning);

describe('new timing during a catch-up', () => {
  const all = { ...hourly, missed: 'all' };

  it('loses none of the ticks that are waiting their turn', async () => {
    const { clock, queue, start, minutes, completeOne } = setUp();
    await queue.schedule('sum', all);
    clock.setWall(4 * HOUR_MS + MINUTE_MS);
    await queue.schedule('sum', { ...all, cron: '*/10 * * * *' });
    await queue.schedule('sum', { ...all, cron: '30 * * * *' });
    await start();
    await clock.advance(30 * MINUTE_MS);
    for (let job = 0; job < 5; job++) await completeOne();
    expect(await minutes()).toEqual([60, 120, 180, 240, 270]);
    const counts = { enqueued: 5, missed: 0 };
    expect(await queue.getSchedule('sum')).toMatchObject({ counts, nextAtMs: START_MS + 330 * MINUTE_MS });
  });

  it('loses none of the ticks that do not fit in one commit', async () => {
    const { clock, queue, start } = setUp();
    const options = { ...all, missedMax: 150, overlap: 'allow' };
    await queue.schedule('sum', options);
    clock.setWall(160 * HOUR_MS);
    await queue.schedule('sum', { ...options, endAtMs: START_MS + 1000 * HOUR_MS });
    await start();
    expect((await queue.getSchedule('sum')).counts).toEqual({ enqueued: 150, skipped: 0, missed: 10 });
  });

  it('handles none of them early after the clock is set back', async () => {
    const { clock, queue, start, minutes, completeOne } = setUp();
    await queue.schedule('sum', all);
    clock.setWall(4 * HOUR_MS);
    await queue.schedule('sum', { ...all, cron: '@daily' });
    clock.setWall(-2 * HOUR_MS);
    await start();
    for (let job = 0; job < 2; job++) await completeOne();
    expect(await minutes()).toEqual([60, 120]);
    await clock.advance(HOUR_MS);
    expect(await minutes()).toEqual([60, 120, 180]);
  });

  it('does not keep them through a pause', async () => {
    const { clock, queue, start, minutes, completeOne } = setUp();
    await queue.schedule('sum', all);
    clock.setWall(4 * HOUR_MS);
    await queue.schedule('sum', { ...all, cron: '30 * * * *' });
    await queue.pauseSchedule('sum');
    await queue.resumeSchedule('sum');
    await start();
    await completeOne();
    await clock.advance(HOUR_MS);
    expect(await minutes()).toEqual([60, 270]);
    expect((await queue.getSchedule('sum')).counts.missed).toBe(3);
  });
});

it('counts the ticks that were due at a pause as missed', async () => {
  const { clock, queue } = setUp();
  await queue.schedule('sum', hourly);
  clock.setWall(2 * HOUR_MS);
  await queue.pauseSchedule('sum');
  const { outcomes } = await queue.getSchedule('sum');
  expect(outcomes).toMatchObject([{ kind: 'missed', tickAtMs: START_MS + HOUR_MS, count: 2 }]);
});

it('does not run the job of a deleted declaration when a call takes over its key', async () => {
  const { clock, queue, start, jobs } = setUp();
  await (await start({ sum: { ...hourly, name: 'deleted' } })).close();
  clock.setWall(2 * HOUR_MS);
  await queue.schedule('sum', { cron: '30 * * * *' });
  await start();
  await clock.advance(HOUR_MS);
  expect(await jobs()).toMatchObject([{ name: 'sum', minute: 150 }]);
  expect((await queue.getSchedule('sum')).counts.missed).toBe(2);
});

describe('a due schedule in a zone that this process does not know', () => {
  it('can be replaced by a declaration', async () => {
    const { clock, store, queue, start, events, minutes } = setUp();
    await queue.schedule('sum', hourly);
    await storeUnknownZone(store);
    clock.setWall(HOUR_MS);
    await start({ sum: hourly });
    expect(events.filter(({ name }) => name === 'error')).toEqual([]);
    expect(await minutes()).toEqual([60]);
  });

  it('can be paused and inspected', async () => {
    const { clock, store, queue } = setUp();
    await queue.schedule('sum', hourly);
    await storeUnknownZone(store);
    clock.setWall(HOUR_MS);
    await queue.pauseSchedule('sum');
    expect(await queue.getSchedule('sum')).toMatchObject({ status: 'paused', nextTicks: [] });
  });
});

describe('runsMax after two runs', () => {
  const halfPast = { cron: '30 * * * *' };
  const ended = { runsMax: 3, endAtMs: START_MS + 2 * HOUR_MS + 1 };
  it.each([
    ['starts over with new timing once it was reached', { runsMax: 2 }, { ...halfPast, runsMax: 3 }, 3],
    ['starts over with new timing after the last tick', ended, { ...halfPast, runsMax: 3 }, 3],
    ['starts over if the new timing would never run', {}, { ...halfPast, runsMax: 1 }, 1],
    ['continues if an unfinished schedule gets new timing', { runsMax: 3 }, { ...halfPast, runsMax: 3 }, 1],
    ['continues if it is raised', { runsMax: 2 }, { runsMax: 3 }, 1],
    ['continues if only the end moves', ended, { runsMax: 3 }, 1],
  ])('%s', async (_, before, after, runs) => {
    const { clock, queue, start, jobs } = setUp();
    await queue.schedule('sum', { ...hourly, overlap: 'allow', ...before });
    await start();
    await clock.advance(2 * HOUR_MS);
    await queue.schedule('sum', { ...hourly, overlap: 'allow', ...after });
    await clock.advance(5 * HOUR_MS);
    expect(await jobs()).toHaveLength(2 + runs);
  });
});

it.each([
  ['@weekdays', '0 0 * * MON-FRI'],
  [' @Minutely', '* * * * *'],
  ['0 9 * January-MARCH,may wednesday-Sunday', '0 9 * Jan-MAR,may wed-Sun'],
  ['0 9 * * Tuesday#2', '0 9 * * Tue#2'],
])('stores %s as %s, which earlier releases can evaluate', async (cron, stored) => {
  const { queue } = setUp();
  await queue.schedule('sum', { cron });
  expect(await queue.getSchedule('sum')).toMatchObject({ timing: { cron: stored }, nextTicks: { length: 10 } });
  expect(await queue.schedule('sum', { cron })).toMatchObject({ outcome: 'unchanged' });
});
