/** Warnings for code that was ported from BullMQ, and would otherwise get `undefined` without an error. */

import type { JobId, JobStore } from '@holdfast/contract';
import { warnOnce } from '../runtime/warn-once.js';

export const BULL_PROPERTIES: ReadonlySet<PropertyKey> = new Set(['data', 'opts', 'attemptsMade']);

export const BULL_PROPERTY_HINT =
  'These BullMQ properties are undefined. Use job.payload instead of job.data, and job.maxAttempts instead of ' +
  'job.opts.attempts. Instead of job.attemptsMade, use job.attempt, which starts at 1.';

const PROPERTY = `(?:${[...BULL_PROPERTIES].join('|')})\\b`;
/** A destructuring pattern, up to one of the properties at its top level. */
const PATTERN = `\\{(?:[^{}]*,)?\\s*${PROPERTY}`;
const COMMENT_OR_STRING = /\/\*[\s\S]*?\*\/|\s\/\/.*|'[^'\n]*'|"[^"\n]*"/g;
const FIRST_PARAMETER = /^(?:async\s+)?([\w$]+)\s*=>|^[^(]*\(\s*([\w$]+)/;

export function warnOfBullProperty(store: object, queue: string): void {
  const problem = `Code reads data, opts or attemptsMade from a job of the queue ${JSON.stringify(queue)}.`;
  warnOnce(store, 'BullMQ properties', `${problem} ${BULL_PROPERTY_HINT}`);
}

/** Whether the source of a handler reads one of `BULL_PROPERTIES` from `parameter`, by default its first. */
export function readsBullProperty(handler: unknown, parameter?: string): boolean {
  if (typeof handler !== 'function') return false;
  const source = Function.prototype.toString.call(handler).replace(COMMENT_OR_STRING, '');
  const [, bare, inParentheses] = FIRST_PARAMETER.exec(source) ?? [];
  const job = (parameter ?? bare ?? inParentheses)?.replaceAll('$', '\\$');
  if (job === undefined) return new RegExp(`^[^(]*\\(\\s*${PATTERN}`).test(source);
  const member = `(?<![\\w$]|[^.]\\.)${job}\\??\\.${PROPERTY}`;
  const destructured = `${PATTERN}[^{}]*\\}\\s*=\\s*${job}[;,\\r\\n]`;
  return new RegExp(`${member}|${destructured}`).test(source);
}

/** Call with an id that matched no job. The warning omits the key, which may be personal data. Never rejects. */
export async function warnIfKey(store: Pick<JobStore, 'keyHolder'>, queue: string, id: JobId): Promise<void> {
  // The lookup rejects any text that is not a valid key.
  const holder = await store.keyHolder?.(queue, id).catch(() => undefined);
  // All ids of a store start with the same tag. An application can use the id of a deleted job as a key.
  if (holder === undefined || holder.split('-')[0] === id.split('-')[0]) return;
  warnOnce(
    store,
    'keys as ids',
    `The queue ${JSON.stringify(queue)} was given a dedupe key in place of a job id, and found no job. Unlike ` +
      "BullMQ's jobId, a key is not the job's id. Find the job with queue.jobByKey(key), and use its id.",
  );
}
