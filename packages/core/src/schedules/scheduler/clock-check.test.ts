import { afterEach, describe, expect, it } from 'vitest';
import { closeRunning, HOUR_MS, hourly, MINUTE_MS, running, setUp } from '../../../test/schedules/schedule-fixture.js';
import { startWorker } from '../../start-worker.js';

afterEach(closeRunning);

const range = (from, to, step) => Array.from({ length: (to - from) / step + 1 }, (_, index) => from + index * step);

async function ticking(options) {
  const fixture = setUp();
  const { clock, queue, start } = fixture;
  await queue.schedule('sum', options);
  const scheduler = await start();
  async function wrongBy(errorMs, forMs) {
    clock.setWall(errorMs);
    await clock.advance(forMs);
    clock.setWall(-errorMs);
  }
  return { ...fixture, scheduler, wrongBy };
}

describe('after a fast clock is corrected, a schedule', () => {
  const everyTen = { cron: '*/10 * * * *', overlap: 'allow' };

  it('runs the missed ticks that lie ahead, and passes over those that have had a job', async () => {
    const { clock, queue, events, minutes, wrongBy } = await ticking(everyTen);
    await clock.advance(21 * MINUTE_MS);
    await wrongBy(8 * HOUR_MS, 15 * MINUTE_MS);
    await clock.advance(7.5 * HOUR_MS);
    const { nextTicks, actions } = await queue.getSchedule('sum');
    expect(nextTicks[1] - nextTicks[0]).toBe(30 * MINUTE_MS);
    expect(actions[0].kind).toBe('replan');
    await clock.advance(HOUR_MS);
    expect(await minutes()).toEqual([10, 20, 500, 510, ...range(40, 490, 10), 520, 530, 540]);
    expect(events.filter(({ name }) => name === 'clockReset')).toHaveLength(1);
  });

  it('resumes although no scheduler saw the correction, and many ticks followed the missed ones', async () => {
    const { clock, scheduler, start, minutes } = await ticking({ ...everyTen, cron: '* * * * *' });
    clock.setWall(50 * MINUTE_MS);
    await clock.advance(30 * MINUTE_MS);
    await scheduler.close();
    clock.setWall(-50 * MINUTE_MS);
    await start();
    await clock.advance(55 * MINUTE_MS);
    expect(await minutes()).toEqual([...range(51, 80, 1), ...range(31, 50, 1), ...range(81, 85, 1)]);
  });

  it('is not blocked by a job that is delayed until the wrong time', async () => {
    const { clock, store, queue, wrongBy } = await ticking({ ...hourly, jitterMs: 59 * MINUTE_MS });
    running.push(startWorker({ store, clock, queue: 'reports', handler() {}, scheduler: false }));
    await wrongBy(8 * HOUR_MS, MINUTE_MS);
    await clock.advance(3 * HOUR_MS - 90_000);
    expect(await queue.counts()).toMatchObject({ scheduled: 1, completed: 2 });
  });

  it('goes on with the ticks that waited for their turn, even if it missed none', async () => {
    const { clock, start, scheduler, minutes, completeOne, wrongBy } = await ticking({ ...hourly, missed: 'all' });
    await wrongBy(8 * HOUR_MS, 2 * MINUTE_MS);
    await scheduler.close();
    await completeOne();
    await start();
    await clock.advance(2 * HOUR_MS);
    expect(await minutes()).toEqual([60, 120]);
  });
});

describe('no tick gets a second job', () => {
  it.each([30_000, 2 * HOUR_MS])('if the clock is set back by %i ms just after it', async (backMs) => {
    const { clock, minutes } = await ticking({ cron: '0 3 * * *', overlap: 'allow' });
    await clock.advance(3 * HOUR_MS + 10_000);
    clock.setWall(-backMs);
    await clock.advance(backMs + 30 * MINUTE_MS);
    expect(await minutes()).toEqual([180]);
  });

  it('whichever way the clock is wrong, and a delay that spans a slow clock does not end early', async () => {
    const { clock, store, queue, wrongBy } = await ticking({ cron: '*/10 * * * *', overlap: 'allow' });
    const ticks = [];
    let remindedMs = 0;
    function handler({ schedule }) {
      if (schedule) ticks.push(schedule.tickAtMs);
      else remindedMs = clock.monotonicMs();
    }
    running.push(startWorker({ store, clock, queue: 'reports', handler, scheduler: false }));
    await clock.advance(9 * HOUR_MS);
    await queue.enqueue('remind', null, { delayMs: HOUR_MS });
    for (const errorHours of [-8, 8, -2, 3, 6, -9, 1, -1]) {
      await wrongBy(errorHours * HOUR_MS, 30 * MINUTE_MS);
      await clock.advance(2 * HOUR_MS);
    }
    expect(new Set(ticks).size).toBe(ticks.length);
    expect(ticks.length).toBeGreaterThan(150);
    expect(remindedMs).toBeGreaterThanOrEqual(10 * HOUR_MS);
  });
});
