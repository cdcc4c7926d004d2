import { InvalidArgumentError } from '@holdfast/contract';
import { Cron, CronPattern } from 'croner';
import { LruMap } from '../../runtime/lru-map.js';
import { DAY_MS, firstChange, type Zone } from './zone.js';

/** A cron expression as a calendar of wall times, which are written as if they were UTC. It knows no time zones. */
export interface Expression {
  readonly matchesEveryHour: boolean;
  /** Present if a date needs to match only one of the two day fields. */
  readonly eitherDayField: { readonly hasEveryDay: boolean; readonly hasEveryWeekday: boolean } | undefined;
  /** The first matching wall time that is later than this one. */
  nextWallTime(afterMs: number): number | undefined;
}

const SYNTAX = { mode: '5-or-6-parts', sloppyRanges: true } as const;
const LENGTH_MAX = 1000;
const ALLOWED = "a cron expression with five fields, or six with the seconds first, such as '0 3 * * *'";
const NICKNAMES = new Map([
  ['@secondly', '* * * * * *'],
  ['@minutely', '* * * * *'],
  ['@weekdays', '0 0 * * MON-FRI'],
  ['@weekends', '0 0 * * SAT,SUN'],
]);
const DAY_NAMES = /(sun|mon|tues|wednes|thurs|fri|satur)day/gi;
const MONTH_NAMES = /january|february|march|april|june|july|august|september|october|november|december/gi;
/** croner has a bit for each occurrence of a weekday in a month: the first to the fifth, and the last. */
const EVERY_OCCURRENCE = 0b11_1111;
const expressions = new LruMap<string, Expression>(1000);

/** Replaces the names that croner does not know. Schedules store this form, which every release can evaluate. */
export function portableCron(text: string): string {
  const shorten = (name: string): string => name.slice(0, 3);
  return NICKNAMES.get(text.trim().toLowerCase()) ?? text.replace(DAY_NAMES, shorten).replace(MONTH_NAMES, shorten);
}

/** @throws InvalidArgumentError if the expression is invalid or matches no date */
export function parseCron(text: string): Expression {
  const expression = expressions.get(text) ?? parse(text);
  expressions.set(text, expression, 1);
  return expression;
}

/**
 * Returns the first tick later than `afterMs`. When the zone changes its clocks:
 * 1. An expression that matches every hour follows real time. It ticks in both passes of a repeated hour, and does not
 *    make up for a gap.
 * 2. Any other expression ticks once for each matching wall time. A repeated time ticks in its first pass, and the
 *    times within a gap become one tick at the end of the gap.
 */
export function nextCronTick(expression: Expression, zone: Zone, afterMs: number): number | undefined {
  const { matchesEveryHour } = expression;
  let fromMs = afterMs;
  let wallAfterMs = matchesEveryHour ? afterMs + zone(afterMs) : latestWallTime(zone, afterMs);
  for (;;) {
    const wallMs = expression.nextWallTime(wallAfterMs);
    if (wallMs === undefined) return undefined;
    const offsetMs = zone(fromMs);
    const changeMs = firstChange(zone, fromMs, wallMs - offsetMs);
    if (changeMs === undefined) return wallMs - offsetMs;
    const wallAfterChangeMs = changeMs + zone(changeMs);
    if (!matchesEveryHour && wallMs < wallAfterChangeMs) return changeMs;
    fromMs = changeMs;
    wallAfterMs = (matchesEveryHour ? wallAfterChangeMs : wallMs) - 1;
  }
}

/**
 * The latest wall time that the zone has shown by this instant. In a repeated hour, that is the end of its first pass.
 */
function latestWallTime(zone: Zone, atMs: number): number {
  const changeMs = firstChange(zone, atMs - DAY_MS, atMs);
  const wallMs = atMs + zone(atMs);
  return changeMs === undefined ? wallMs : Math.max(wallMs, changeMs - 1 + zone(changeMs - 1));
}

function parse(text: string): Expression {
  // croner would take text with a colon for a date.
  if (typeof text !== 'string' || text.trim() === '' || text.length > LENGTH_MAX || text.includes(':')) {
    throw new InvalidArgumentError('cron', text, ALLOWED);
  }
  let expression: Expression;
  try {
    const portable = portableCron(text);
    const cron = new Cron(portable, { ...SYNTAX, utcOffset: 0 });
    const { hour, day, dayOfWeek, starDOM, starDOW, useAndLogic } = new CronPattern(portable, undefined, SYNTAX);
    const hasEveryWeekday = dayOfWeek.every((occurrences) => occurrences === EVERY_OCCURRENCE);
    const hasEveryDay = !day.includes(0);
    expression = {
      matchesEveryHour: !hour.includes(0),
      eitherDayField: starDOM || starDOW || useAndLogic ? undefined : { hasEveryDay, hasEveryWeekday },
      nextWallTime: (afterMs) => cron.nextRun(new Date(afterMs))?.getTime(),
    };
  } catch (error) {
    const problem = error instanceof Error ? error.message.replace(/^CronPattern: |\.$/g, '') : String(error);
    throw new InvalidArgumentError('cron', text, ALLOWED, `Reason: ${problem}.`);
  }
  if (expression.nextWallTime(0) !== undefined) return expression;
  throw new InvalidArgumentError('cron', text, 'an expression that matches a date', 'Check the day and the month.');
}
