/**
 * What is written only so that processes of release 0.5.0 can run beside this one. Delete this file in the release
 * after 0.6.0. `read-earlier.ts` stays.
 */

import { InvalidJobError } from '../../errors.js';
import type { BackoffOptions, JobHeaders, NewJob } from '../../job.js';
import type { JobError } from '../../job-error.js';
import type { PresetOption } from '../../job-meta.js';
import type { BulkAction } from '../../rest/bulk.js';
import { retryLimitOf } from '../../retry-limits.js';
import type { JobSchedule } from '../../schedule.js';
import { STORE_LIMITS } from '../bounds.js';
import { errorCodesOf, listedCodes } from '../error-codes.js';
import { stepLines } from '../error-steps.js';
import { metaOptionsOf } from '../job-meta.js';
import { BUILT_IN_LEVELS, isOwnLevel, levelOf, levelsToStore } from '../option-levels.js';
import { cutText } from '../truncate.js';
import { tooLarge } from '../validation/text.js';
import { LISTED_OPTIONS, META_HEADERS, metaHeaders, sourceHeaders } from './meta-headers.js';
import { readEarlierError } from './read-earlier.js';

/** With and without its edition, 0.5.0 takes one of these values for a default unless a header lists the option. */
const DEFAULT_ATTEMPTS: readonly unknown[] = [5, 20];
const DEFAULT_BACKOFF_BASE_MS = 1000;

type JobFacts = {
  readonly [Field in 'maxAttempts' | 'backoff' | 'timeoutMs' | 'headers' | 'meta']?: NewJob[Field] | undefined;
};

/**
 * Returns the headers to store with a valid job: its own, and those from which 0.5.0 reads its facts. That release
 * rejects larger headers, so a job whose own leave no space gets none.
 */
export function headersForPrevious(job: JobFacts, levels: number): JobHeaders | undefined {
  const { headers, meta } = job;
  if (meta === undefined && levels === BUILT_IN_LEVELS) return headers;
  const ownOptions = LISTED_OPTIONS.filter(
    (option) => mayPassForDefault(job, option) && isOwnLevel(levelOf({ levels, timeoutMs: job.timeoutMs }, option)),
  );
  if (meta === undefined && ownOptions.length === 0) return headers;
  const added = metaHeaders(meta ?? {}, ownOptions);
  const all = { ...added, ...headers };
  const text = Object.entries(all).flat().join('');
  return text !== '' && Buffer.byteLength(text) <= STORE_LIMITS.headersBytesMax ? all : headers;
}

/**
 * Returns the fields to store in the job of a schedule, from which a scheduler of 0.5.0 makes its ticks. The options
 * that it does not know are there only to be part of the definition's hash.
 * @throws InvalidJobError if the headers leave no space for the one that it adds, which would fail each of its commits
 */
export function scheduledJobForPrevious(
  job: Omit<NewJob, 'queue'>,
  lastTick: JobSchedule,
): { readonly headers: JobHeaders | undefined; readonly laterOptions: object | undefined } {
  const ofTick = { ...job.headers, ...sourceHeaders({ schedule: lastTick }) };
  const bytes = Buffer.byteLength(Object.entries(ofTick).flat().join(''));
  if (bytes > STORE_LIMITS.headersBytesMax)
    throw new InvalidJobError(0, 'headers', tooLarge(STORE_LIMITS.headersBytesMax, bytes));
  const headers = Object.entries(headersForPrevious({ ...job, headers: ofTick }, levelsToStore(job))!)
    .filter(([name]) => name !== META_HEADERS.schedule)
    .sort(([one], [other]) => (one < other ? -1 : 1));
  const later = Object.entries(metaOptionsOf(job.meta) ?? {}).filter(([name]) => !(name in META_HEADERS));
  return {
    headers: headers.length === 0 ? undefined : Object.fromEntries(headers),
    laterOptions: later.length === 0 ? undefined : Object.fromEntries(later),
  };
}

/** Release 0.5.0 rejects an additive jitter, and stores `'full'` for a fixed backoff that has none. */
export function backoffForPrevious<Options extends BackoffOptions>(backoff: Options): Options {
  return backoff.jitter === 'additive' ? { ...backoff, jitter: 'full' } : backoff;
}

function mayPassForDefault({ maxAttempts, backoff }: JobFacts, option: PresetOption): boolean {
  if (option === 'maxAttempts') return DEFAULT_ATTEMPTS.includes(maxAttempts);
  return option !== 'backoff' || (backoff?.kind === 'exponential' && backoff.baseMs === DEFAULT_BACKOFF_BASE_MS);
}

/** Returns an error for a log that cannot hold details yet, with those that 0.5.0 knows as lines of its stack. */
export function errorForPrevious(error: JobError): Pick<JobError, 'class' | 'message' | 'stack'> {
  const { class: name, message, stack = '', chunkSize, failingSinceMs } = error;
  const limit = retryLimitOf(error);
  const option = limit?.option === 'expiresInMs' || limit?.option === 'overlap' ? 'maxAttemptsWhenLate' : limit?.option;
  const codes = listedCodes(errorCodesOf(error));
  const since = failingSinceMs === undefined ? '' : `\nfailing since ${new Date(failingSinceMs).toISOString()}`;
  const lines = [
    limit === undefined ? since : `\nnot retried, because ${limit.reason} (${option})`,
    chunkSize === undefined ? '' : `\nthrown for a whole chunk of ${chunkSize} jobs`,
    stepLines(error.steps ?? []),
    codes && `\nerror codes: ${codes}`,
  ].join('');
  // An empty line keeps the end of the thrown stack from being read as a detail.
  const end = readEarlierError({ class: name, message, stack }).stack === (stack || undefined) ? lines : `\n${lines}`;
  const whole = cutText(stack, STORE_LIMITS.errorStackBytesMax - Buffer.byteLength(end)) + end;
  return whole === '' ? { class: name, message } : { class: name, message, stack: whole };
}

/** The stored action of a bulk operation. If release 0.5.0 runs the operation, it skips at least the spawned jobs. */
export function bulkActionForPrevious(action: BulkAction): BulkAction & { readonly skipUnneededChildren?: true } {
  return action.kind === 'redrive' && !action.includeStale ? { ...action, skipUnneededChildren: true } : action;
}
