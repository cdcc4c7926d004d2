import type { ScheduleTiming } from '@holdfast/contract';
import { LruMap } from '../../runtime/lru-map.js';
import { nextCronTick, parseCron } from './cron.js';
import { zoneNamed } from './zone.js';

/** Returns a schedule's first tick that is later than `afterMs`, or `undefined` if it has no more. */
export type Calendar = (afterMs: number) => number | undefined;

/** Many schedules share an expression, and then ask for the same ticks at the same time. */
const cronTicks = new LruMap<string, { readonly tickMs: number | undefined }>(10_000);

/** @throws InvalidArgumentError if the expression or the zone is invalid */
export function calendarOf(timing: ScheduleTiming): Calendar {
  const { cron, zone = 'UTC', everyMs, offsetMs = 0, startAtMs = 0, endAtMs = Number.POSITIVE_INFINITY } = timing;
  const next = everyMs === undefined ? cronCalendar(cron!, zone) : intervalCalendar(everyMs, offsetMs);
  return (afterMs) => {
    const tickMs = next(Math.max(afterMs, startAtMs - 1));
    return tickMs !== undefined && tickMs < endAtMs ? tickMs : undefined;
  };
}

/** False for a timing that only another process understands, such as one in a zone that a newer Node has added. */
export function canEvaluate(timing: ScheduleTiming): boolean {
  try {
    calendarOf(timing);
    return true;
  } catch {
    return false;
  }
}

/** Returns the first `count` ticks that are later than `afterMs` and not later than `untilMs`. */
export function firstTicks(calendar: Calendar, afterMs: number, untilMs: number, count: number): number[] {
  const ticks: number[] = [];
  while (ticks.length < count) {
    const tickMs = calendar(ticks.at(-1) ?? afterMs);
    if (tickMs === undefined || tickMs > untilMs) break;
    ticks.push(tickMs);
  }
  return ticks;
}

/**
 * Returns the last `count` ticks of the same range, oldest first. It halves the range, so its cost grows only with the
 * logarithm of the range's length.
 */
export function lastTicks(calendar: Calendar, afterMs: number, untilMs: number, count: number): number[] {
  if (count === 0) return [];
  const first = firstTicks(calendar, afterMs, untilMs, 2);
  if (first.length < 2) return first;
  const middleMs = Math.floor((first[0]! + untilMs) / 2);
  const later = lastTicks(calendar, middleMs, untilMs, count);
  return [...lastTicks(calendar, afterMs, middleMs, count - later.length), ...later];
}

function intervalCalendar(everyMs: number, offsetMs: number): Calendar {
  return (afterMs) => (Math.floor((afterMs - offsetMs) / everyMs) + 1) * everyMs + offsetMs;
}

function cronCalendar(cron: string, zoneName: string): Calendar {
  const expression = parseCron(cron);
  const zone = zoneNamed(zoneName);
  return (afterMs) => {
    const key = `${afterMs} ${zoneName} ${cron}`;
    const known = cronTicks.get(key);
    if (known !== undefined) return known.tickMs;
    const tickMs = nextCronTick(expression, zone, afterMs);
    cronTicks.set(key, { tickMs }, 1);
    return tickMs;
  };
}
