import { mustBe, oneOf, RETRY_FOR_MS_MIN, STORE_LIMITS } from '@holdfast/contract/internal';
import { durationMs, isTimeZone, periodOf } from '@holdfast/contract/internal/filter';
import { storePlace, withoutPasswords } from '../source/store-place.js';

/*
 * Actions convert the values of their flags with these functions. A commander option parser would run too early: it
 * also rejects a value that a repeated flag replaces, or that precedes --help.
 */

/** A mistake in the command line. It is reported with a pointer to the command's help. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

export function invalidValue(name: string, expected: string, text: string): UsageError {
  // A long value is shortened, after which a password in it could no longer be found.
  return new UsageError(`${name} ${mustBe(expected, withoutPasswords(text))}.`);
}

/** Accepts a directory or a database URL. */
export function parseStore(text: string): string {
  const place = storePlace(text);
  if (typeof place === 'string') return text;
  // Do not echo the argument: a password in a malformed URL cannot be located and redacted.
  if (place.scheme === undefined) throw new UsageError('A database URL must start with postgres:// or mysql://.');
  throw new UsageError(`Unsupported URL scheme ${place.scheme}://. Use a directory, or a postgres:// or mysql:// URL.`);
}

/** Rejects a URL, which would otherwise be created as a directory or printed with its password. */
export function parseDirectory(text: string): string {
  if (storePlace(text) === 'directory') return text;
  throw new UsageError('Expected a directory, but received a URL. This command works only on the log store.');
}

export function parseInteger(flag: string, text: string, max = Number.MAX_SAFE_INTEGER): number {
  if (!/^\d+$/.test(text)) throw invalidValue(flag, 'a non-negative integer', text);
  if (Number(text) > max) throw invalidValue(flag, `at most ${max}`, text);
  return Number(text);
}

export function parseLimit(text: string): number {
  const limit = parseInteger('--limit', text);
  if (limit === 0) throw invalidValue('--limit', 'at least 1', text);
  return limit;
}

export function parseDuration(flag: string, text: string): number {
  const parsedMs = durationMs(text.trim());
  if (parsedMs === undefined) throw invalidValue(flag, 'a duration such as 30s, 5m, 2h or 1d', text);
  return parsedMs;
}

/** Returns `null` for "unlimited", which overrides the queue's default. */
export function parseRetryFor(text: string): number | null {
  if (text.trim() === 'unlimited') return null;
  const parsedMs = durationMs(text.trim()) ?? 0;
  if (parsedMs >= RETRY_FOR_MS_MIN && parsedMs <= STORE_LIMITS.delayMsMax) return parsedMs;
  throw invalidValue('--retry-for', 'a duration from 2s to 10 years, such as 30s, 5m, 2h or 1d, or "unlimited"', text);
}

export function parseTime(
  name: string,
  text: string,
  nowMs: number,
  timeZone = Intl.DateTimeFormat().resolvedOptions().timeZone,
): number {
  if (!isTimeZone(timeZone)) throw invalidValue('--tz', 'a time zone such as UTC or Europe/Berlin', timeZone);
  const timeMs = text.toLowerCase() === 'now' ? nowMs : periodOf(text.trim(), nowMs, timeZone)?.fromMs;
  if (timeMs !== undefined && timeMs >= 0) return timeMs;
  throw invalidValue(name, 'a date or time since 1970, such as 2027-01-01 or 2027-01-01T08:00Z', text);
}

export function parseChoice<const Choice extends string>(
  name: string,
  text: string,
  choices: readonly Choice[],
): Choice {
  const choice = choices.find((known) => known === text);
  if (choice === undefined) throw invalidValue(name, oneOf(choices), text);
  return choice;
}

/** Returns the JSON as it was typed, so large numbers keep their digits. */
export function parsePayload(text: string): string {
  try {
    JSON.parse(text);
    return text.trim();
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    throw new UsageError(`<payload> is not valid JSON: ${problem}. Quote it for the shell, as in '{"id":1}'.`);
  }
}
