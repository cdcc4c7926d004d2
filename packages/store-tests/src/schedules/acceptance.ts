import type { SchedulePolicy, ScheduleTiming } from '@holdfast/contract';
import { expect } from 'vitest';
import { Application, type CreateStorage, KEY } from './application.js';
import { failEachCall, freezeAtEachCall } from './interrupted-ticks.js';
import { at, timeOf } from './times.js';

const JOB = { name: 'sum', payload: 'old' };
const HOURLY = { cron: '0 * * * *' };
const BERLIN_NIGHTLY = { cron: '30 2 * * *', zone: 'Europe/Berlin' };
const BY = { actor: 'olga' };

interface AcceptanceCase {
  readonly title: string;
  /** Default: 00:00 on 1 January. */
  readonly from?: string;
  run(app: Application): Promise<void>;
}

/** @returns the outcome and the next tick */
async function define(app: Application, options: ScheduleTiming & SchedulePolicy & { payload?: string }) {
  const { outcome, nextAtMs } = await app.queue.schedule(KEY, { ...JOB, ...options });
  return [outcome, timeOf(nextAtMs)];
}

async function startWith(app: Application, options: ScheduleTiming & SchedulePolicy): Promise<void> {
  await app.start();
  expect((await define(app, options))[0]).toBe('created');
}

/** Checks that exactly these ticks have run, each at its time. */
function expectOnTime(app: Application, ticks: readonly string[]): void {
  expect(app.runs).toMatchObject(ticks.map((tick) => ({ tick, started: tick })));
}

async function nextTick(app: Application): Promise<string> {
  return timeOf((await app.schedule()).nextAtMs);
}

function outageCase(policy: SchedulePolicy, ticks: readonly string[], missed: number): AcceptanceCase {
  return {
    title: `after an outage, missed: ${policy.missed} runs ${ticks.length} of 5 ticks`,
    async run(app) {
      await startWith(app, { ...HOURLY, ...policy });
      await app.runUntil('00:30');
      await app.stop();
      await app.runUntil('05:20');
      app.handlerMs = 10_000;
      await app.start();
      await app.runUntil('05:21');
      const inTurn = ['05:20', '05:20:10', '05:20:20'];
      expect(app.runs).toMatchObject(ticks.map((tick, index) => ({ tick, started: inTurn[index] })));
      expect((await app.schedule()).counts).toEqual({ enqueued: ticks.length, skipped: 0, missed });
      expect(await nextTick(app)).toBe('06:00');
    },
  };
}

async function runSlowHandler(app: Application, overlap: NonNullable<SchedulePolicy['overlap']>): Promise<void> {
  app.handlerMs = 140_000;
  await startWith(app, { cron: '* * * * *', overlap });
  await app.runUntil('00:07:10');
}

const EVERY_MINUTE = ['00:01', '00:02', '00:03', '00:04', '00:05', '00:06', '00:07'];
const TWO_TO_FIVE = { ...HOURLY, startAtMs: at('02:00'), endAtMs: at('05:00') };

const CASES: readonly AcceptanceCase[] = [
  {
    title: 'a tick comes at its time in its zone, and not a millisecond earlier',
    async run(app) {
      await startWith(app, { cron: '0 3 * * *', zone: 'Europe/Berlin' });
      await app.runUntil('01:59:59.999');
      expect((await app.queue.counts()).completed).toBe(0);
      await app.runUntil('02:00');
      expectOnTime(app, ['02:00']);
      expect(await nextTick(app)).toBe('01-02 02:00');
    },
  },
  {
    title: 'a time that the change to summer time skips runs when the gap ends',
    from: '03-27 00:00',
    async run(app) {
      await startWith(app, BERLIN_NIGHTLY);
      await app.runUntil('03-29 12:00');
      expectOnTime(app, ['03-27 01:30', '03-28 01:00', '03-29 00:30']);
    },
  },
  {
    title: 'a time that the change to winter time repeats runs once, despite a restart in between',
    from: '10-30 12:00',
    async run(app) {
      await startWith(app, BERLIN_NIGHTLY);
      await app.runUntil('10-31 01:05');
      await app.stop();
      await app.start();
      expect(await define(app, BERLIN_NIGHTLY)).toEqual(['unchanged', '11-01 01:30']);
      await app.runUntil('11-01 12:00');
      expectOnTime(app, ['10-31 00:30', '11-01 01:30']);
    },
  },
  {
    title: 'defining an interval again does not shift its ticks',
    from: '00:05',
    async run(app) {
      const interval = { everyMs: 900_000, offsetMs: 180_000 };
      await startWith(app, interval);
      await app.runUntil('00:17');
      expect(await define(app, interval)).toEqual(['unchanged', '00:18']);
      await app.runUntil('00:50');
      expectOnTime(app, ['00:18', '00:33', '00:48']);
    },
  },
  outageCase({ missed: 'latest' }, ['05:00'], 4),
  outageCase({ missed: 'skip' }, [], 5),
  outageCase({ missed: 'all', missedMax: 3 }, ['03:00', '04:00', '05:00'], 2),
  {
    title: 'overlap: skip enqueues nothing while the previous job runs',
    async run(app) {
      await runSlowHandler(app, 'skip');
      expectOnTime(app, ['00:01', '00:04', '00:07']);
      expect((await app.schedule()).counts).toEqual({ enqueued: 3, skipped: 4, missed: 0 });
    },
  },
  {
    title: 'overlap: allow runs every tick',
    async run(app) {
      await runSlowHandler(app, 'allow');
      expectOnTime(app, EVERY_MINUTE);
      expect(await app.queue.counts()).toMatchObject({ completed: 4, leased: 3, cancelled: 0 });
    },
  },
  {
    title: 'overlap: cancel replaces the previous job',
    async run(app) {
      await runSlowHandler(app, 'cancel');
      expectOnTime(app, EVERY_MINUTE);
      expect(await app.queue.counts()).toMatchObject({ completed: 0, leased: 1, cancelled: 6 });
    },
  },
  {
    title: 'overlap: wait runs the latest tick as soon as the previous job ends',
    async run(app) {
      await runSlowHandler(app, 'wait');
      expect(app.runs).toMatchObject([
        { tick: '00:01', started: '00:01' },
        { tick: '00:03', started: '00:03:20' },
        { tick: '00:05', started: '00:05:40' },
      ]);
    },
  },
  {
    title: 'a new payload keeps the next tick, and new timing holds at once',
    from: '10:10',
    async run(app) {
      await startWith(app, HOURLY);
      await app.runUntil('10:20');
      expect(await define(app, { ...HOURLY, payload: 'new' })).toEqual(['updated', '11:00']);
      await app.runUntil('10:25');
      expect(await define(app, { cron: '45 * * * *', payload: 'new' })).toEqual(['updated', '10:45']);
      await app.runUntil('11:10');
      expect(app.runs).toEqual([{ tick: '10:45', started: '10:45', payload: 'new' }]);
    },
  },
  {
    title: 'a pause survives a redefinition, and its ticks are not made up for',
    async run(app) {
      await startWith(app, HOURLY);
      await app.runUntil('00:30');
      await app.queue.pauseSchedule(KEY, BY);
      await app.runUntil('01:30');
      expect(await define(app, { ...HOURLY, payload: 'new' })).toEqual(['updated', 'none']);
      await app.runUntil('03:30');
      await app.queue.resumeSchedule(KEY, BY);
      await app.runUntil('04:00');
      expectOnTime(app, ['04:00']);
    },
  },
  {
    title: 'startAtMs is inclusive, and endAtMs exclusive',
    async run(app) {
      await startWith(app, TWO_TO_FIVE);
      await app.runUntil('06:10');
      expectOnTime(app, ['02:00', '03:00', '04:00']);
      expect((await app.schedule()).status).toBe('finished');
    },
  },
  {
    title: 'runsMax still ends a schedule that is defined again',
    async run(app) {
      const limited = { ...TWO_TO_FIVE, runsMax: 2 };
      await startWith(app, limited);
      await app.runUntil('02:30');
      expect(await define(app, limited)).toEqual(['unchanged', '03:00']);
      await app.runUntil('03:30');
      expect(await define(app, limited)).toEqual(['unchanged', 'none']);
      await app.runUntil('06:10');
      expectOnTime(app, ['02:00', '03:00']);
    },
  },
  {
    title: 'the missed ticks run after a fast clock is corrected during a restart, and the others are not repeated',
    async run(app) {
      await startWith(app, HOURLY);
      await app.setClock('03:10');
      await app.runUntil('03:20');
      await app.stop();
      await app.setClock('00:10');
      await app.start();
      await app.runUntil('04:01');
      expect(app.ticks).toEqual(['03:00', '01:00', '02:00', '04:00']);
    },
  },
  {
    title: 'a tick is not repeated when the clock is set back',
    from: '02:30',
    async run(app) {
      await startWith(app, HOURLY);
      await app.runUntil('03:00:10');
      await app.setClock('02:59');
      await app.runUntil('03:01');
      expectOnTime(app, ['03:00']);
      expect(await nextTick(app)).toBe('04:00');
      await app.runUntil('04:00');
      expectOnTime(app, ['03:00', '04:00']);
    },
  },
  {
    title: 'a declared schedule fires only while a process declares it',
    async run(app) {
      await app.start({ ...JOB, ...HOURLY });
      await app.runUntil('00:30');
      await app.stop();
      await app.start();
      for (const time of ['00:35', '01:00', '02:00', '02:30']) {
        await app.runUntil(time);
        expect(await app.schedule(), time).toMatchObject({ status: 'undeclared', counts: { enqueued: 0 } });
      }
      await app.stop();
      await app.start({ ...JOB, ...HOURLY });
      await app.runUntil('02:45');
      expect(app.runs).toMatchObject([{ tick: '02:00', started: '02:30' }]);
      expect(await app.schedule()).toMatchObject({ status: 'active', nextAtMs: at('03:00') });
    },
  },
];

/**
 * Registers the acceptance cases of schedules that run in one process, in virtual time.
 * @param test Registers a test, and provides it with empty storage.
 */
export function exerciseSchedules(
  test: (title: string, run: (createStorage: CreateStorage) => Promise<void>) => void,
): void {
  for (const { title, from = '00:00', run } of CASES) {
    test(title, async (createStorage) => {
      const app = await Application.create(createStorage, from);
      try {
        await run(app);
      } finally {
        await app.stop();
      }
    });
  }
  test('a tick makes one job if its scheduler freezes at any call, and another takes over', freezeAtEachCall);
  test('a tick makes one job if any of its calls fails', failEachCall);
}
