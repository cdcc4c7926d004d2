import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { countdown, formatClock, formatDateTime, formatMinute, formatMoment, isoTime, showTimesIn } from './time.js';

describe('countdown', () => {
  it.each([
    [30_000, { overdue: false, text: '30 s' }],
    [29_001, { overdue: false, text: '30 s' }],
    [1, { overdue: false, text: '1 s' }],
    [0, { overdue: false, text: '0 s' }],
    [-1, { overdue: true, text: '0 s' }],
    [-4_200, { overdue: true, text: '4 s' }],
    [125_000, { overdue: false, text: '2 min 5 s' }],
  ])('%d ms', (ms, left) => {
    expect(countdown(ms)).toEqual(left);
  });
});

it('shows an out-of-range timestamp as a number instead of throwing', () => {
  expect(formatDateTime(1e300)).toBe('1e+300');
  expect(isoTime(Number.NaN)).toBeUndefined();
  expect(isoTime(0)).toBe('1970-01-01T00:00:00.000Z');
});

it('applies the selected time zone to every format', () => {
  const atMs = Date.UTC(2026, 2, 29, 0, 59, 59);
  showTimesIn('utc');
  expect([formatClock(atMs), formatMinute(atMs), formatDateTime(atMs)]).toEqual([
    '00:59:59',
    '00:59',
    '29 Mar 2026, 00:59:59 UTC',
  ]);
  showTimesIn('local');
  expect(formatClock(atMs)).toBe(new Date(atMs).toTimeString().slice(0, 8));
});

it('follows the local clock when daylight saving time ends', () => {
  vi.stubEnv('TZ', 'Europe/Berlin');
  onTestFinished(() => void vi.unstubAllEnvs());
  showTimesIn('local');
  const changeMs = Date.UTC(2026, 9, 25, 1);
  expect([formatClock(changeMs - 1000), formatClock(changeMs)]).toEqual(['02:59:59', '02:00:00']);
});

it('includes the date unless the time is today', () => {
  showTimesIn('utc');
  const nowMs = Date.UTC(2026, 10, 30, 10);
  expect(formatMoment(nowMs - 60_000, nowMs)).toBe('09:59:00 UTC');
  expect(formatMoment(nowMs + 86_400_000, nowMs)).toBe('1 Dec 2026, 10:00:00 UTC');
  showTimesIn('local');
});
