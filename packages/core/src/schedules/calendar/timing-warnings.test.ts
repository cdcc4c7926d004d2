import { backgroundTasksOf } from '@holdfast/contract/internal';
import { afterEach, expect, it, vi } from 'vitest';
import { closeRunning, DAY_MS, HOUR_MS, setUp } from '../../../test/schedules/schedule-fixture.js';
import { calendarOf, firstTicks } from './calendar.js';
import { timingWarnings } from './timing-warnings.js';

const MONDAY_MS = Date.UTC(2035, 0, 1, 9);

afterEach(closeRunning);

it.each([
  ['0 9 */1 * MON', 'every day', '0 9 * * MON'],
  ['0 0 9 1-31 * MON', 'every day', '0 0 9 * * MON'],
  ['0 9 1 * */1', 'every day', '0 9 1 * *'],
  ['0 9 L * MON-SUN', 'every day', '0 9 L * *'],
  ['0 9 1-7 * MON', 'and also', '0 9 1-7 * +MON'],
  ['0 9 */2 * MON', 'and also', '0 9 */2 * +MON'],
  ['* /5 * * * *', 'every second', '*/5 * * * *'],
  [' 0 9-17\t/2 * * *', 'the seconds', '0 9-17/2 * * *'],
  ['0 9 * * ? *', 'seconds first', '0 9 * * ?'],
  ['* */2 * * *', 'every minute of each matching hour', '0 */2 * * *'],
  ['* * 9 * * *', 'every second of each matching hour', '0 0 9 * * *'],
  ['*/45 * * * *', 'everyMs: 2700000', '0,45 * * * *'],
])('explains %s, and suggests an expression that has no warning', (cron, meaning, instead) => {
  const [{ message }] = timingWarnings({ cron });
  expect(message).toContain(meaning);
  expect(message).toContain(`'${instead}'`);
  expect(timingWarnings({ cron: instead })).toEqual([]);
});

it.each('ACT ART AST BST bst CST ECT EST IST MIT MST NST SST'.split(' '))('names the zone that %s means', (zone) => {
  const [{ message }] = timingWarnings({ cron: '@monthly', zone });
  const [, intended, actual] = /such as '(.+)', or '(.+)'/.exec(message);
  const ticksIn = (zone) => firstTicks(calendarOf({ cron: '@monthly', zone }), MONDAY_MS, Infinity, 7);
  expect(ticksIn(actual)).toEqual(ticksIn(zone));
  expect(ticksIn(intended)).not.toEqual(ticksIn(zone));
});

it('explains the sign of an Etc zone', () => {
  expect(timingWarnings({ cron: '@daily', zone: 'Etc/GMT+5' })[0].message).toContain('means UTC-5');
});

it('suggests the offset that makes the start a tick', () => {
  const timing = { everyMs: 7 * DAY_MS, offsetMs: -HOUR_MS, startAtMs: MONDAY_MS };
  const fixed = { ...timing, offsetMs: Number(/offsetMs: (\d+)/.exec(timingWarnings(timing)[0].message)[1]) };
  expect(calendarOf(fixed)(0)).toBe(MONDAY_MS);
  expect(timingWarnings(fixed)).toEqual([]);
});

it('has no warning for ordinary timings', () => {
  const crons = [
    ...['* * * * *', '* * * * * *', '*/30 * * * *', '*/7 * * * *', '0 /5 * * * *', '0 0-23/5 * * *', '* */1 * * *'],
    ...['* 9-17 * * 1-5', '0-59 9 * * *', '0 9 */1 * *', '0 9 * * 0-6', '0 9 1,15 * MON', '0 0 9 ? * MON', '@daily'],
    ...['0 9 1-31 * 0-6', '0 9 1 * 0-6#1', '* * 1 * *', '0 */24 * * *'],
  ];
  const zones = ['UTC', 'GMT', 'CET', 'JST', 'Etc/GMT+0', 'EST5EDT', 'Europe/London'];
  const timings = [...crons.map((cron) => ({ cron })), ...zones.map((zone) => ({ cron: '@daily', zone }))];
  expect([...timings, { everyMs: 7000 }].flatMap(timingWarnings)).toEqual([]);
});

it('logs each warning once, limits a flood without hiding other mistakes, and returns them all', async () => {
  const { store, queue, start } = setUp();
  const warn = vi.fn();
  backgroundTasksOf(store).logger = { ...console, warn };
  for (let call = 0; call < 60; call++) await queue.schedule(`tenant-${call >> 1}`, { cron: '@daily', zone: 'BST' });
  await start({ declared: { cron: '0 9 */1 * MON' } });
  const lines = warn.mock.calls.flat();
  expect(lines).toHaveLength(21);
  expect(lines.slice(-2)).toEqual([
    expect.stringMatching(/"tenant-19".*Bangladesh.*suppressed/),
    expect.stringMatching(/"declared".*every day/),
  ]);
  expect(await queue.getSchedule('tenant-29')).toMatchObject({ warnings: [], timingWarnings: [{ option: 'zone' }] });
});
