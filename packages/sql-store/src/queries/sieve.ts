import type { JobFilter } from '@holdfast/contract';
import { filtersByDuration, STORE_LIMITS } from '@holdfast/contract/internal';

/**
 * Cheap tests with which the database rules out most jobs of a search. Every match passes all of them, and the store
 * decides which matches are real.
 */
export interface Sieve {
  readonly text: TextSieve | undefined;
  /** A job passes if its `LastAttempt.durationMs` is in this range, which includes both ends. */
  readonly duration: { readonly minMs: number; readonly maxMs: number } | undefined;
}

/**
 * A job passes if one of its texts, with ASCII letters in lower case, matches one of the patterns. A payload of more
 * than `SMALL_PAYLOAD_BYTES_MAX` passes unread, which bounds the work of one statement.
 */
export interface TextSieve {
  /** For `LIKE`. */
  readonly patterns: readonly string[];
  /** Whether to test the name and the payload. */
  readonly inJob: boolean;
  /** Whether to test the errors, each as `Class: message`. */
  readonly inErrors: boolean;
}

/** Separates the parts of a term that every match must spell in ASCII, unless it uses `\u` or one of `LOOKALIKES`. */
const UNCERTAIN = /[^ -~]|["\\/;`]/;
/** The characters whose lower case has an ASCII letter: the dotted capital I and the Kelvin sign. */
const LOOKALIKES: Readonly<Record<string, string>> = { i: '\u0130', k: '\u212a' };

/** Returns `undefined` if the filter has nothing that a database could test. */
export function sieveOf(filter: JobFilter): Sieve | undefined {
  const { durationMinMs: minMs = 0, durationMaxMs: maxMs = STORE_LIMITS.runAtMsMax } = filter;
  const [text, duration] = [textSieveOf(filter), filtersByDuration(filter) ? { minMs, maxMs } : undefined];
  return text || duration ? { text, duration } : undefined;
}

/** Returns `undefined` if the filter has no text that a database could look for. */
export function textSieveOf({ text, errorText, payload }: JobFilter): TextSieve | undefined {
  const term = payload?.value ?? errorText ?? text ?? '';
  const parts = term.toLowerCase().normalize().split(UNCERTAIN);
  const longest = parts.reduce((one, other) => (other.length > one.length ? other : one));
  if (longest === '') return undefined;
  const lookalikes = Object.entries(LOOKALIKES).flatMap(([letter, other]) => (longest.includes(letter) ? other : []));
  return {
    patterns: [longest, '\\u', ...lookalikes].map((needle) => `%${needle.replace(/[\\%_]/g, '\\$&')}%`),
    inJob: payload !== undefined || errorText === undefined,
    inErrors: payload === undefined,
  };
}
