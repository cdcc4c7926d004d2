import { describedValue } from '../described-value.js';
import type { JobError } from '../job-error.js';
import { memoizeRecent } from './memoize.js';

export const ERROR_STEPS_MAX = 10;
/** Matches a step's name in the message of a step's error, or in a line from `stepLines`. */
const NAMED_STEP = /(?:The|^in the) step "((?:[^"\\\n]|\\.){1,200})"/gm;
/** A URL, an address or a UUID. An address stops at `-` and `_`, which usually join it to the fixed part of a name. */
const COMPOUND_ID = /https?:\/\/\S+|[a-z\d.+]+@[a-z\d.-]+\.[a-z]+|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
/** A word that is hexadecimal, has digits in several places, or is long and has too many capitals for camel case. */
const RANDOM_WORD = /^[\da-f]{8,}$|^(?=.{8}).*\d\D+\d|^(?=.{12})(?=.*[a-z\d])(?:[a-z\d]*[A-Z]){4}/;
/** Camel case that starts with a word or consists of words, which random text rarely does. */
const CAMEL_CASE = /^[a-z]{4,}[A-Z]|^[A-Z]?[a-z]{2,}(?:[A-Z][a-z]+)+$/;

/**
 * The steps by which errors are grouped, outermost first and escaped and cut as in messages. Fingerprints are stored,
 * so this still includes those that the error's texts name.
 */
export function stepsOfError(error: Pick<JobError, 'message' | 'stack' | 'steps'>): string[] {
  const { message, stack = '', steps = [] } = error;
  return [...new Set([message, stack, stepLines(steps)].flatMap(namedSteps))].slice(0, ERROR_STEPS_MAX);
}

export function namedSteps(text: string): string[] {
  return text.includes(' step "') ? Array.from(text.matchAll(NAMED_STEP), ([, name = '']) => name) : [];
}

/** Names each step in a line of its own. */
export function stepLines(steps: readonly string[]): string {
  return steps
    .slice(0, ERROR_STEPS_MAX)
    .map((step) => `\nin the step ${describedValue(step)}`)
    .join('');
}

/** Returns a suffix, such as ` (step "charge")`, with the steps that the message does not already name. */
export function stepsSuffix(message: string, steps: readonly string[]): string {
  const missing = steps.map((step) => `step "${step}"`).filter((text) => !message.includes(text));
  return missing.length === 0 ? '' : ` (${missing.join(', ')})`;
}

/** Replaces the parts of a step's name that differ from job to job: `item-17` becomes `item-<id>`. */
export const generalStep: (name: string) => string = memoizeRecent((name) =>
  name
    .replace(COMPOUND_ID, '<id>')
    .replace(/[a-z\d]+/gi, (word) =>
      RANDOM_WORD.test(word) && !CAMEL_CASE.test(word) ? '<id>' : word.replace(/\d+/g, '<id>'),
    ),
);
