import type { ScheduleTiming } from '@holdfast/contract';
import { Cron } from 'croner';
import { exactDuration, formatDateTime } from '../../format/time.js';

/** The options with which the scheduler parses an expression, so that the words describe the ticks that it makes. */
const CRON_OPTIONS = { utcOffset: 0, sloppyRanges: true, mode: '5-or-6-parts' } as const;

/** Describes when a schedule ticks, without its zone: `At 03:00, on Monday`, `Every 15 minutes`. */
export function timingInWords({ cron, everyMs = 0, offsetMs = 0 }: ScheduleTiming): string {
  if (cron !== undefined) return cronInWords(cron);
  const every = `Every ${exactDuration(everyMs).replace(/^1 (?=\w+$)/, '')}`;
  return offsetMs === 0 ? every : `${every}, offset by ${offsetMs < 0 ? '-' : ''}${exactDuration(Math.abs(offsetMs))}`;
}

function cronInWords(cron: string): string {
  try {
    const words = new Cron(cron, CRON_OPTIONS).describe() ?? cron;
    return words.replace(/^At every /, 'Every ').replace(/\.$/, '');
  } catch {
    // A newer release may have stored syntax that this one cannot parse.
    return cron;
  }
}

/**
 * Formats a time in the zone of a cron expression, so that the two can be compared: `Fri, 1 Jan 2027, 03:00:00 CET`.
 * An interval has no zone, so its times are in the dashboard's.
 */
export function formatScheduleTime(atMs: number, { cron, zone: timeZone = 'UTC' }: ScheduleTiming): string {
  if (cron === undefined) return formatDateTime(atMs);
  try {
    return new Date(atMs).toLocaleString('en-GB', {
      ...{ weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' },
      ...{ hour: '2-digit', minute: '2-digit', second: '2-digit', timeZone, timeZoneName: 'short' },
    });
  } catch {
    // The browser's zone data may be older than the server's.
    return formatDateTime(atMs);
  }
}
