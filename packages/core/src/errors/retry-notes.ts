/**
 * What a worker records about retries when it stores a failure. Stores keep only an error's class, message and stack,
 * so a note is a line of the stack, like the error's steps and codes.
 */
import type { JobError, RetryLimit } from '@holdfast/contract';
import { cutText, STORE_LIMITS } from '@holdfast/contract/internal';

/** The limit that made the job dead, or when the first of its failures in a row occurred. */
export type RetryNote = { readonly limit: RetryLimit } | { readonly failingSinceMs: number };

const LIMIT_LINE = /^not retried, because (.+) \((retryForMs|maxAttemptsWhenLate|maxCrashes)\)$/;
const SINCE_LINE = /^failing since (\d{4}-[\d-]+T[\d:.]+Z)$/;
/** The lines with which `toJobError` ends a stack. They must not be cut off, and the codes must stay last. */
const CLOSING_LINE = /^(?:thrown for a whole chunk of |in the step "|error codes: )/;

/** Replaces any earlier note, which a copy of a stored error has. */
export function withRetryNote(error: JobError, note: RetryNote): JobError {
  const { body, closing } = partsOf(error);
  const line =
    'limit' in note
      ? `not retried, because ${note.limit.reason} (${note.limit.option})`
      : `failing since ${new Date(note.failingSinceMs).toISOString()}`;
  const end = ['', line, ...closing].join('\n');
  return { ...error, stack: cutText(body, STORE_LIMITS.errorStackBytesMax - Buffer.byteLength(end)) + end };
}

export function retryLimitOf(error: JobError | undefined): RetryLimit | undefined {
  const [, reason, option] = (error && LIMIT_LINE.exec(partsOf(error).note)) ?? [];
  return reason === undefined ? undefined : { option: option as RetryLimit['option'], reason };
}

export function failingSinceMsOf(error: JobError | undefined): number | undefined {
  return Date.parse((error && SINCE_LINE.exec(partsOf(error).note))?.[1] ?? '') || undefined;
}

function partsOf(error: JobError): { body: string; note: string; closing: string[] } {
  const lines = (error.stack ?? `${error.class}: ${error.message}`).split('\n');
  const closing = lines.splice(Math.max(1, lines.findLastIndex((line) => !CLOSING_LINE.test(line)) + 1));
  const hasNote = lines.length > 1 && [LIMIT_LINE, SINCE_LINE].some((pattern) => pattern.test(lines.at(-1)!));
  const note = hasNote ? lines.pop()! : '';
  return { body: lines.join('\n'), note, closing };
}
