/** Finds timings that are valid, but probably do not mean what their author intended. */
import type { ScheduleDetail, ScheduleTiming } from '@holdfast/contract';
import { calendarOf } from './calendar.js';
import { parseCron } from './cron.js';

/** What `Intl` takes an abbreviation for, a zone with that meaning, and the zone that may have been intended. */
const ABBREVIATIONS: Readonly<Record<string, readonly [meaning: string, actual: string, intended: string]>> = {
  ACT: ['the time in Darwin', 'Australia/Darwin', 'Australia/Sydney'],
  ART: ['the time in Egypt', 'Africa/Cairo', 'America/Argentina/Buenos_Aires'],
  AST: ['the time in Alaska', 'America/Anchorage', 'America/Halifax'],
  BST: ['the time in Bangladesh', 'Asia/Dhaka', 'Europe/London'],
  CST: ['the time in Chicago', 'America/Chicago', 'Asia/Shanghai'],
  ECT: ['the time in France', 'Europe/Paris', 'America/Guayaquil'],
  EST: ['UTC-5 without daylight saving time', 'America/Panama', 'America/New_York'],
  IST: ['the time in India', 'Asia/Kolkata', 'Europe/Dublin'],
  MIT: ['the time in Samoa', 'Pacific/Apia', 'Pacific/Marquesas'],
  MST: ['UTC-7 without daylight saving time', 'America/Phoenix', 'America/Denver'],
  NST: ['the time in New Zealand', 'Pacific/Auckland', 'America/St_Johns'],
  SST: ['the time in the Solomon Islands', 'Pacific/Guadalcanal', 'Asia/Singapore'],
};

const TIME_FIELDS = [
  { unit: 'second', unitMs: 1000, values: 60 },
  { unit: 'minute', unitMs: 60_000, values: 60 },
  { unit: 'hour', unitMs: 3_600_000, values: 24 },
] as const;
/** Counted from the end, because the seconds are optional. */
const FIELD = { day: -3, weekday: -1 } as const;

type Fields = readonly string[];

/** Returns at most one warning per option. The timing must be valid. */
export function timingWarnings(timing: ScheduleTiming): NonNullable<ScheduleDetail['timingWarnings']> {
  const problems = [
    ['cron', cronProblem(timing)],
    ['zone', zoneProblem(timing)],
    ['startAtMs', startProblem(timing)],
  ] as const;
  return problems.flatMap(([option, message]) => (message === undefined ? [] : [{ option, message }]));
}

function zoneProblem({ zone = 'UTC' }: ScheduleTiming): string | undefined {
  const [, sign, hours] = /^Etc\/GMT([+-])([1-9]\d?)$/i.exec(zone) ?? [];
  if (sign !== undefined) {
    return (
      `zone '${zone}' means UTC${sign === '+' ? '-' : '+'}${hours}, because the sign in these names is reversed. ` +
      "Write the zone of a city, such as 'Europe/Berlin'."
    );
  }
  const [meaning, actual, intended] = ABBREVIATIONS[zone.toUpperCase()] ?? [];
  if (meaning === undefined) return undefined;
  return `zone '${zone}' means ${meaning}. Write a full name such as '${intended}', or '${actual}' to keep these ticks.`;
}

function startProblem({ everyMs, offsetMs = 0, startAtMs }: ScheduleTiming): string | undefined {
  if (everyMs === undefined || startAtMs === undefined) return undefined;
  const tickMs = calendarOf({ everyMs, offsetMs })(startAtMs - 1)!;
  if (tickMs === startAtMs) return undefined;
  return (
    `everyMs counts from 1970, not from startAtMs (${new Date(startAtMs).toISOString()}), so the ticks begin at ` +
    `${new Date(tickMs).toISOString()}. To count from startAtMs, set offsetMs: ${startAtMs % everyMs} ` +
    `(startAtMs % everyMs). To keep these ticks, set startAtMs: ${tickMs}.`
  );
}

function cronProblem({ cron }: ScheduleTiming): string | undefined {
  if (cron === undefined || cron.includes('@')) return undefined;
  const fields = cron.trim().split(/\s+/);
  const problem =
    straySpace(fields) ?? trailingYear(fields) ?? eitherDay(fields) ?? leadingWildcard(fields) ?? unevenStep(fields);
  return problem && `cron ${quoted(fields)} ${problem}`;
}

/** A space before a step, which keeps a block comment from ending, turns five fields into six. */
function straySpace(fields: Fields): string | undefined {
  const joined = fields
    .join(' ')
    .replace(/(\*|-\d+) \//, '$1/')
    .split(' ');
  if (fields.length !== 6 || joined.length !== 5) return undefined;
  const effect = fields[0] === '*' ? 'it ticks every second of each matching minute' : 'the first one is the seconds';
  return `has six fields because of the space before "/", so ${effect}. Write ${quoted(joined)}.`;
}

/** `?` belongs in a day field, so its position shows that the sixth field was meant as a year. */
function trailingYear(fields: Fields): string | undefined {
  if (fields[5] !== '*' || (fields[2] !== '?' && fields[4] !== '?')) return undefined;
  return `is read with the seconds first, not with the year last. Write ${quoted(fields.slice(0, 5))}.`;
}

function eitherDay(fields: Fields): string | undefined {
  const { eitherDayField } = parseCron(fields.join(' '));
  if (eitherDayField === undefined) return undefined;
  const { hasEveryDay, hasEveryWeekday } = eitherDayField;
  if (hasEveryDay && hasEveryWeekday) return undefined;
  if (hasEveryDay || hasEveryWeekday) {
    const full = hasEveryDay ? FIELD.day : FIELD.weekday;
    return (
      `ticks every day, because either day field may match and '${fields.at(full)}' matches all days. ` +
      `Write ${quoted(fields.with(full, '*'))}.`
    );
  }
  // One week of the month, or a step, is usually meant to narrow the weekday: `1-7 * MON` for the first Monday.
  const [day, weekday] = [fields.at(FIELD.day)!, fields.at(FIELD.weekday)!];
  const [from, to] = day.split('-');
  if (Number(to) - Number(from) !== 6 && !day.startsWith('*/')) return undefined;
  return (
    `ticks on the days '${day}' of the month, and also on every weekday '${weekday}'. ` +
    `To require both, write ${quoted(fields.with(FIELD.weekday, `+${weekday}`))}.`
  );
}

/** `* 9 * * *` ticks sixty times a day. A range, as in `* 9-17 * * *`, shows that a period was intended. */
function leadingWildcard(fields: Fields): string | undefined {
  const units = timeFieldsOf(fields);
  const first = fields.findIndex((field) => field !== '*');
  if (first < 1 || first >= units.length || !/^(\d+|[*0]?\/(?!1$)\d+)$/.test(fields[first]!)) return undefined;
  const once = fields.map((field, index) => (index < first ? '0' : field));
  return (
    `ticks every ${units[0]!.unit} of each matching ${units[first]!.unit}. ` +
    `Write ${quoted(once)} to tick once, or ${quoted(fields.with(0, '0-59'))} to keep these ticks.`
  );
}

/** A step restarts with each minute, hour or day, so one that fits only once never repeats. */
function unevenStep(fields: Fields): string | undefined {
  for (const [index, { unit, unitMs, values }] of timeFieldsOf(fields).entries()) {
    const step = Number(/^[*0]?\/(\d+)$/.exec(fields[index]!)?.[1] ?? 1);
    if (step <= values / 2 || step === values) continue;
    return (
      `ticks at ${unit}s 0 and ${step}, not every ${step} ${unit}s. ` +
      `Use everyMs: ${step * unitMs}, or write ${quoted(fields.with(index, `0,${step}`))} to keep these ticks.`
    );
  }
  return undefined;
}

function timeFieldsOf(fields: Fields): readonly (typeof TIME_FIELDS)[number][] {
  return fields.length === 6 ? TIME_FIELDS : TIME_FIELDS.slice(1);
}

function quoted(fields: Fields): string {
  return `'${fields.join(' ')}'`;
}
