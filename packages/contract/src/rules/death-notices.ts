/**
 * Death notices: the entries that a store writes, atomically with the change, when a job becomes dead other than by a
 * call of `fail`. No worker has seen such a death, so one reports it later and deletes the entry. The notices of
 * cancelled and expired jobs are reported in the same way. `cancel-notices.ts` says when they are written.
 */
import type { Cancellation } from '../cancellation.js';
import type { LeasedJob } from '../job.js';
import type { JobError } from '../job-error.js';
import { readEarlierError } from './earlier-releases/read-earlier.js';
import { cutText } from './truncate.js';

export const DEATHS_NAMESPACE = 'holdfast.deaths';
/** An unreported notice becomes due at this interval, and is then deleted unless its job is still dead. */
export const DEATH_NOTICE_KEPT_MS = 86_400_000;
const MESSAGE_BYTES_MAX = 1024;

/** The payload and the headers are read from the job, or from a `DeathCopy`. */
interface NoticeOfJob {
  readonly job: Pick<
    LeasedJob,
    'id' | 'queue' | 'name' | 'priority' | 'attempt' | 'maxAttempts' | 'enqueuedAtMs' | 'group'
  >;
  /** How often a worker has begun to report it, and when it last did by the store's clock. */
  readonly claim?: { readonly count: number; readonly atMs: number };
}

export interface DeathNotice extends NoticeOfJob {
  readonly error: Pick<JobError, 'class' | 'message' | 'origin' | 'endedBy'>;
}

export interface CancelNotice extends NoticeOfJob {
  readonly cancellation: Cancellation;
  /** Makes this a count of the expired jobs of a name, which is only logged. `job` is the latest of them. */
  readonly count?: number;
}

export type JobNotice = DeathNotice | CancelNotice;

export interface DeathEntry {
  readonly namespace: string;
  readonly key: string;
  readonly value: string;
  readonly dueAtMs: number;
}

/** @param serial distinguishes the deaths of one job. It must consist of ASCII letters, digits and hyphens. */
export function deathEntry(notice: JobNotice, atMs: number, serial: string | number): DeathEntry {
  return {
    namespace: DEATHS_NAMESPACE,
    key: `${keyPrefixOf(notice)}${notice.job.id}/${serial}`,
    value: deathValue(notice),
    dueAtMs: Math.ceil(atMs) + DEATH_NOTICE_KEPT_MS,
  };
}

/** Sorts directly after the keys of all notices with the same kind, queue and job name. */
export function lastDeathKey(notice: JobNotice): string {
  return `${keyPrefixOf(notice)}~`;
}

/** Returns `undefined` for a count. */
export function eventOfNotice(notice: JobNotice): 'dead' | 'cancelled' | 'expired' | undefined {
  if ('error' in notice) return 'dead';
  return notice.count === undefined ? eventOfCancellation(notice.cancellation) : undefined;
}

export function eventOfCancellation({ by }: Cancellation): 'cancelled' | 'expired' {
  return by === 'expiry' ? 'expired' : 'cancelled';
}

/**
 * A death is a JSON array without field names, because the log store sets aside space for one with each lease. The
 * others are objects, which release 0.5.0 skips instead of emitting `dead` for them.
 */
export function deathValue(notice: JobNotice): string {
  const { id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, group } = notice.job;
  const job = [id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, group];
  if ('error' in notice) {
    const { error, claim } = notice;
    const message = cutText(error.message, MESSAGE_BYTES_MAX);
    return JSON.stringify([job, [error.class, message, error.origin, error.endedBy], claim]);
  }
  const { cancellation, count, claim } = notice;
  return JSON.stringify({ job, cancellation, count, claim });
}

/** Returns `undefined` if the value is not a notice. */
export function parseDeath(value: string): JobNotice | undefined {
  try {
    const stored = JSON.parse(value);
    if (!Array.isArray(stored)) return stored.cancellation && { ...stored, job: jobOf(stored.job) };
    const [job, [errorClass, message, origin, endedBy], claim] = stored;
    return {
      job: jobOf(job),
      error: readEarlierError({ class: errorClass, message, ...(origin && { origin }), ...(endedBy && { endedBy }) }),
      ...(claim && { claim }),
    };
  } catch {
    return undefined;
  }
}

type StoredJob = [string, string, string, number, number, number | null, number, string | null];

function jobOf([id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, group]: StoredJob): JobNotice['job'] {
  return { id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, ...(group && { group }) };
}

/** The keys of deaths start with a digit and sort first, so that a flood of cancellations cannot delay them. */
export function keyPrefixOf(notice: JobNotice): string {
  const event = eventOfNotice(notice) ?? 'counted';
  const { queue, name } = notice.job;
  const path = `${Buffer.byteLength(queue)}:${queue}/${Buffer.byteLength(name)}:${name}/`;
  return event === 'dead' ? path : `${event}/${path}`;
}
