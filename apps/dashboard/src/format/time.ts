/** Formats durations and timestamps for display. All inputs are in milliseconds. */

import { formatDuration } from '@holdfast/contract/internal/filter';

export { formatDuration };

/** Formats a configured duration without rounding: `1 hour 30 minutes`. */
export function exactDuration(ms: number): string {
  return formatDuration(ms, { precision: 'exact', inWords: true });
}

/** Formats an age in one unit, rounded down: `4 s`, `12 min`, `3 h`, `2 d`. */
export function formatAge(ms: number): string {
  return formatDuration(ms, { precision: 'coarse' });
}

/**
 * Formats the remaining time, rounded up so that it reaches 0 only at the deadline. After that, counts the time
 * overdue.
 */
export function countdown(remainingMs: number): { readonly overdue: boolean; readonly text: string } {
  if (remainingMs < 0) return { overdue: true, text: formatAge(-remainingMs) };
  const seconds = Math.ceil(remainingMs / 1000);
  return { overdue: false, text: seconds < 120 ? `${seconds} s` : formatDuration(seconds * 1000) };
}

type Zone = 'local' | 'utc';

function formatsOf(zone: Zone) {
  const timeZone = zone === 'utc' ? { timeZone: 'UTC' } : {};
  const minute = { hour: '2-digit', minute: '2-digit' } as const;
  return {
    clock: new Intl.DateTimeFormat('en-GB', { ...minute, second: '2-digit', ...timeZone }),
    zonedClock: new Intl.DateTimeFormat('en-GB', { ...minute, second: '2-digit', timeZoneName: 'short', ...timeZone }),
    minute: new Intl.DateTimeFormat('en-GB', { ...minute, ...timeZone }),
    shortDay: new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', ...timeZone }),
    day: new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short', year: 'numeric', ...timeZone }),
  };
}

let formats = formatsOf('local');

/** Sets the time zone for all formatters in this module. */
export function showTimesIn(zone: Zone): void {
  formats = formatsOf(zone);
}

/** Formats a time of day in the selected zone: `10:41:07`. */
export function formatClock(atMs: number): string {
  return isTime(atMs) ? formats.clock.format(atMs) : String(atMs);
}

/** Formats a time of day with its zone, adding the date unless it is today. */
export function formatMoment(atMs: number, nowMs: number): string {
  const isToday = isTime(atMs) && formats.day.format(atMs) === formats.day.format(nowMs);
  return isToday ? formats.zonedClock.format(atMs) : formatDateTime(atMs);
}

/** Formats a time for chart axes: `10:41`. */
export function formatMinute(atMs: number): string {
  return isTime(atMs) ? formats.minute.format(atMs) : String(atMs);
}

/** Formats a date for chart axes: `29 Nov`. */
export function formatDay(atMs: number): string {
  return isTime(atMs) ? formats.shortDay.format(atMs) : String(atMs);
}

/** Formats a recent time: `29 Nov, 10:41`. */
export function formatDayAndMinute(atMs: number): string {
  return `${formatDay(atMs)}, ${formatMinute(atMs)}`;
}

/** Formats a date and time in the selected zone, and names that zone: `29 Nov 2026, 10:41:07 CET`. */
export function formatDateTime(atMs: number): string {
  return isTime(atMs) ? `${formats.day.format(atMs)}, ${formats.zonedClock.format(atMs)}` : String(atMs);
}

/** The value for a `datetime` attribute, or `undefined` if the timestamp is out of range (such as the year 300,000). */
export function isoTime(atMs: number): string | undefined {
  return isTime(atMs) ? new Date(atMs).toISOString() : undefined;
}

/** Whether a `Date` can represent the timestamp. The formatters throw otherwise. */
function isTime(atMs: number): boolean {
  return Math.abs(atMs) <= 8.64e15;
}
