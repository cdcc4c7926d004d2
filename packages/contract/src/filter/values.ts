import { JOB_STATES, type JobState } from '../job.js';
import { folded } from './near-miss.js';

/** The dashboard's and BullMQ's words for the states. */
const STATE_ALIASES: ReadonlyMap<string, JobState> = new Map([
  ['running', 'leased'],
  ['active', 'leased'],
  ['failed', 'dead'],
  ['waiting', 'ready'],
  ['delayed', 'scheduled'],
  ['canceled', 'cancelled'],
]);

export const ID_SHAPE = /^[a-z0-9]{2,12}-[a-z0-9]+$/i;

export const FLOW_ID_SHAPE = /^[a-z0-9]{24}$/i;

/** The error fingerprints of version 1. */

/** The state that a word names, in any case. */
export function stateOf(word: string): JobState | undefined {
  const name = folded(word);
  return JOB_STATES.find((state) => state === name) ?? STATE_ALIASES.get(name);
}

/**
 * Returns the known name that matches exactly, or else the only one that differs just in case, spaces or Unicode form.
 */
export function knownName(typed: string, known: readonly string[]): string | undefined {
  if (known.includes(typed)) return typed;
  const similar = known.filter((name) => folded(name) === folded(typed));
  return similar.length === 1 ? similar[0] : undefined;
}

/** An id as it was pasted: without `#` and spaces, and in lower case if it has the shape of Holdfast's ids. */
export function jobIdOf(typed: string): string {
  const id = typed.trim().replace(/^#\s*/, '');
  return ID_SHAPE.test(id) ? id.toLowerCase() : id;
}

const UNITS_MS: readonly (readonly [RegExp, number])[] = [
  [/^(ms|msecs?|millis|milliseconds?)$/i, 1],
  [/^(s|secs?|seconds?)$/i, 1000],
  [/^(m|mins?|minutes?)$/i, 60_000],
  [/^(h|hrs?|hours?)$/i, 3_600_000],
  [/^(d|days?)$/i, 86_400_000],
  [/^(w|weeks?)$/i, 7 * 86_400_000],
];

export function unitMs(word: string): number | undefined {
  return UNITS_MS.find(([pattern]) => pattern.test(word))?.[1];
}

/** `90s`, `5 min`, `1.5h` or `1h 30m` in milliseconds. */
export function durationMs(text: string): number | undefined {
  let totalMs = 0;
  const rest = text.replaceAll(/(\d{1,9}(?:\.\d+)?)\s*([a-z]+)\s*/gi, (_, amount: string, unit: string) => {
    totalMs += Number(amount) * (unitMs(unit) ?? Number.NaN);
    return '';
  });
  return text === '' || rest !== '' || Number.isNaN(totalMs) ? undefined : Math.round(totalMs);
}

/** Splits `>= 5` into the operator, which may be empty, and the rest. */
export function comparisonOf(text: string): readonly [operator: string, operand: string] {
  const operator = /^[<>]=?/.exec(text)?.[0] ?? '';
  return [operator, text.slice(operator.length).trim()];
}
