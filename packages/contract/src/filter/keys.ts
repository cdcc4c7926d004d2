import { JOB_STATES } from '../job.js';
import type { JobFilter } from '../job-selection.js';
import { STORE_LIMITS } from '../rules/bounds.js';
import { isInternalQueue, isRetryFingerprint } from '../rules/filter-matching.js';
import { didYouMean, folded, nearMiss } from './near-miss.js';
import { type Period, periodOf } from './times.js';
import { comparisonOf, durationMs, FLOW_ID_SHAPE, jobIdOf, knownName, stateOf } from './values.js';

/** The context needed to interpret a filter. `filterContextOf` reads the first three fields from a store. */
export interface FilterContext {
  /** All queues. If absent, any queue name is accepted as typed. */
  readonly queues?: readonly string[] | undefined;
  /** Job names that are known to exist. Any other bare word is searched for as text. */
  readonly names?: readonly string[] | undefined;
  /** The id of any job in the store. Its prefix distinguishes the id `k7vqm-user` from the word `fetch-user`. */
  readonly sampleId?: string | undefined;
  readonly nowMs: number;
  /** The IANA zone of dates and times that have no offset. Default `UTC`. */
  readonly timeZone?: string | undefined;
}

/** The conditions that a term stands for, or a message that says what is wrong with it. */
export type Meaning = JobFilter | string;

export interface Key {
  /** Which following words belong to an unquoted value: all of them, or those that continue a number or a time. */
  readonly spans?: 'phrase' | 'quantity';
  read(value: string, context: FilterContext): Meaning;
}

const RETRYING: JobFilter = { state: 'scheduled', retrying: true };

const KEYS: Readonly<Record<string, Key>> = {
  state: { read: readState },
  queue: { read: readQueue },
  name: { read: (name, { names = [] }) => ({ name: knownName(name, names) ?? name }) },
  group: { read: (group) => ({ group }) },
  flow: { read: readFlow },
  schedule: { read: (schedule) => ({ schedule }) },
  worker: { read: (worker) => ({ worker }) },
  key: { read: (key) => ({ key }) },
  step: { read: (step) => ({ step }) },
  operation: { read: (operation) => ({ operation }) },
  id: { read: (id) => (jobIdOf(id) === '' ? 'Add a job id after "#".' : { id: jobIdOf(id) }) },
  text: { spans: 'phrase', read: (text) => ({ text: text.normalize() }) },
  error: { spans: 'phrase', read: (text) => ({ errorText: text.normalize() }) },
  class: { read: (errorClass) => ({ errorClass }) },
  cause: { read: readCause },
  attempts: { spans: 'quantity', read: readAttempts },
  age: { spans: 'quantity', read: readAge },
  took: { spans: 'quantity', read: readDuration },
  enqueued: timeKey('enqueuedFromMs', 'enqueuedBeforeMs'),
  changed: timeKey('updatedFromMs', 'updatedBeforeMs'),
};

const ALIASES: ReadonlyMap<string, string> = new Map([
  ['status', 'state'],
  ['payload', 'text'],
  ['duration', 'took'],
]);

/** Keys are case-insensitive; the path after `payload.` is not. */
export function keyOf(typed: string): Key | undefined {
  const path = /^payload\.(.*[^!<>])$/is.exec(typed)?.[1]?.replaceAll(/\[(\d+)\]/g, '.$1');
  if (path !== undefined) return { read: (value) => ({ payload: { path, value: value.normalize() } }) };
  const name = ALIASES.get(typed.toLowerCase()) ?? typed.toLowerCase();
  return Object.hasOwn(KEYS, name) ? KEYS[name] : undefined;
}

export function unknownKey(typed: string): string {
  if (/^[-!]|[!<>]$/.test(typed)) return 'A filter can only require a value. It cannot exclude or compare one.';
  const similar = nearMiss(typed, Object.keys(KEYS));
  if (similar !== undefined) return `Unknown key "${typed}". ${didYouMean(typed, similar)}`;
  const known = Object.keys(KEYS).join(', ');
  return `Unknown key "${typed}". Use ${known} or payload.${typed}, or put the text in quotes to search for it.`;
}

function readState(value: string): Meaning {
  if (folded(value) === 'upcoming') return { state: 'scheduled', upcoming: true };
  const states = [...JOB_STATES, 'retrying', 'upcoming'].join(', ');
  return stateFilterOf(value) ?? `Unknown state "${value}". Use one of ${states}.`;
}

/** The conditions of a word that names a state even without a key. */
export function stateFilterOf(word: string): JobFilter | undefined {
  if (folded(word) === 'retrying') return RETRYING;
  const state = stateOf(word);
  return state && { state };
}

function readCause(errorFingerprint: string): Meaning {
  return { ...(isRetryFingerprint(errorFingerprint) && RETRYING), errorFingerprint };
}

function readFlow(value: string): Meaning {
  if (FLOW_ID_SHAPE.test(value)) return { flow: value.toLowerCase() };
  return `"${value}" is not the id of a flow or batch. Use the whole id, which has 24 letters and digits.`;
}

function readQueue(value: string, { queues }: FilterContext): Meaning {
  if (queues === undefined || isInternalQueue(value)) return { queue: value };
  const queue = knownName(value, queues);
  if (queue !== undefined) return { queue };
  const similar = nearMiss(value, queues);
  return `Unknown queue "${value}".${similar === undefined ? '' : ` ${didYouMean(value, similar)}`}`;
}

function readAttempts(value: string): Meaning {
  const [operator, count] = comparisonOf(value);
  if (!operator.startsWith('>') || !/^\d{1,9}$/.test(count)) {
    return `Attempts can only be filtered by a minimum, such as attempts:>3 or attempts:>=3, not by "${value}".`;
  }
  return { attemptsMin: Number(count) + (operator === '>' ? 1 : 0) };
}

/** Without an operator, `age:5m` means the last five minutes. */
function readAge(value: string, { nowMs }: FilterContext): Meaning {
  const [operator, duration] = comparisonOf(value);
  const ageMs = durationMs(duration);
  if (ageMs === undefined) return `"${value}" is not an age. Use a number and a unit, such as age:<5m or age:>2h.`;
  const atMs = Math.max(0, Math.floor(nowMs) - ageMs);
  return operator.startsWith('>') ? { enqueuedBeforeMs: atMs } : { enqueuedFromMs: atMs };
}

/** Without an operator, `took:2s` means at least two seconds. Durations are whole milliseconds. */
function readDuration(value: string): Meaning {
  const [operator, duration] = comparisonOf(value);
  const tookMs = durationMs(duration);
  if (tookMs === undefined || tookMs >= STORE_LIMITS.runAtMsMax) {
    return `"${value}" is not a duration. Use a number and a unit, such as took:>2s or took:<100ms.`;
  }
  if (!operator.startsWith('<')) return { durationMinMs: operator === '>' ? tookMs + 1 : tookMs };
  return { durationMaxMs: operator === '<' ? tookMs - 1 : tookMs };
}

function timeKey(from: keyof JobFilter, before: keyof JobFilter): Key {
  return {
    spans: 'quantity',
    read(value, context) {
      const range = rangeOf(value, context);
      if (range === undefined) return invalidTime(value);
      return {
        ...(range.fromMs === undefined ? {} : { [from]: Math.max(0, range.fromMs) }),
        ...(range.beforeMs === undefined ? {} : { [before]: Math.max(0, range.beforeMs) }),
      };
    },
  };
}

/** A period, a comparison with one, or `from..before` with either end left out. */
function rangeOf(value: string, { nowMs, timeZone = 'UTC' }: FilterContext): Partial<Period> | undefined {
  const read = (text: string) => periodOf(text, nowMs, timeZone);
  const [start = '', end, ...more] = value.split('..').map((part) => part.trim());
  if (end === undefined) return compared(...comparisonOf(start), read);
  if (more.length > 0 || start + end === '') return undefined;
  const from = start === '' ? {} : compared('>=', start, read);
  const before = end === '' ? {} : compared('<', end, read);
  return from && before && { ...from, ...before };
}

function compared(
  operator: string,
  text: string,
  read: (text: string) => Period | undefined,
): Partial<Period> | undefined {
  const period = read(text);
  if (period === undefined || operator === '') return period;
  const atMs = operator === '>' || operator === '<=' ? period.beforeMs : period.fromMs;
  return operator.startsWith('>') ? { fromMs: atMs } : { beforeMs: atMs };
}

function invalidTime(value: string): string {
  if (/\b\d\d?[/-]\d\d?[/-]\d{4}\b/.test(value)) {
    return `"${value}" could be day first or month first. Write the date as YYYY-MM-DD or DD.MM.YYYY.`;
  }
  return `"${value}" is not a valid date. Use 2026-12-26, 2026-12-26 08:00, or a range such as 2026-12-01..2026-12-26.`;
}
