import { expect, it } from 'vitest';
import { formatDateTime } from '../../format/time.js';
import { formatScheduleTime, timingInWords } from './timing-text.js';

it.each([
  ['0 3 * * *', 'At 03:00'],
  ['*/10 * * * * *', 'Every 10 seconds'],
  ['30 15 3 * * *', 'At 03:15:30'],
  ['5/15 * * * *', 'At minute 5, 20, 35, and 50 past every hour'],
  ['0 0 L * *', 'At 00:00, on the last day of the month'],
  ['0 0 15W * *', 'At 00:00, on the weekday nearest day 15'],
  ['0 0 * * 5L', 'At 00:00, on the last Friday of the month'],
  ['0 0 * * 1#2', 'At 00:00, on the 2nd Monday of the month'],
  ['0 0 ? * mon', 'At 00:00, on Monday'],
  ['0 0 1 * ?', 'At 00:00, on day 1'],
  ['0 0 * * 7', 'At 00:00, on Sunday'],
  ['0 0 1 * 1', 'At 00:00, on day 1 or Monday'],
  ['@daily', 'At 00:00'],
  ['syntax of a later release', 'syntax of a later release'],
])('describes %s', (cron, words) => {
  expect(timingInWords({ cron })).toBe(words);
});

it.each([
  [{ everyMs: 60_000 }, 'Every minute'],
  [{ everyMs: 900_000, offsetMs: 180_000 }, 'Every 15 minutes, offset by 3 minutes'],
  [{ everyMs: 90_001_500 }, 'Every 1 day 1 hour 1 second 500 milliseconds'],
])('describes the interval %o without rounding', (timing, words) => {
  expect(timingInWords(timing)).toBe(words);
});

it('tells the two passes of a repeated hour apart', () => {
  expect(formatScheduleTime(Date.UTC(2027, 9, 31, 0, 30), { cron: '@daily', zone: 'Europe/Berlin' })).toMatch(
    /31 Oct 2027, 02:30:00 CEST$/,
  );
  expect(formatScheduleTime(Date.UTC(2027, 9, 31, 1, 30), { cron: '@daily', zone: 'Europe/Berlin' })).toMatch(
    /31 Oct 2027, 02:30:00 CET$/,
  );
  expect(formatScheduleTime(0, { cron: '@daily', zone: 'Mars/Olympus' })).toBe(formatDateTime(0));
});
