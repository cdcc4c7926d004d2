/**
 * Death notices: the entries that a store writes, atomically with the change, when a job becomes dead other than by a
 * call of `fail`. No worker has seen such a death, so one reports it later and deletes the entry.
 */
import type { LeasedJob } from '../job.js';
import type { JobError } from '../job-error.js';
import { readEarlierError } from './earlier-releases/read-earlier.js';
import { cutText } from './truncate.js';

export const DEATHS_NAMESPACE = 'holdfast.deaths';
/** An unreported notice becomes due at this interval, and is then deleted unless its job is still dead. */
export const DEATH_NOTICE_KEPT_MS = 86_400_000;
const MESSAGE_BYTES_MAX = 1024;

/** The payload and the headers are read from the job, or from a `DeathCopy`. */
export interface DeathNotice {
  readonly job: Pick<
    LeasedJob,
    'id' | 'queue' | 'name' | 'priority' | 'attempt' | 'maxAttempts' | 'enqueuedAtMs' | 'group'
  >;
  readonly error: Pick<JobError, 'class' | 'message' | 'origin' | 'endedBy'>;
  /** How often a worker has begun to report the death, and when it last did by the store's clock. */
  readonly claim?: { readonly count: number; readonly atMs: number };
}

export interface DeathEntry {
  readonly namespace: string;
  readonly key: string;
  readonly value: string;
  readonly dueAtMs: number;
}

/** @param serial distinguishes the deaths of one job. It must consist of ASCII letters, digits and hyphens. */
export function deathEntry(notice: DeathNotice, atMs: number, serial: string | number): DeathEntry {
  return {
    namespace: DEATHS_NAMESPACE,
    key: `${keyPrefixOf(notice)}${notice.job.id}/${serial}`,
    value: deathValue(notice),
    dueAtMs: Math.ceil(atMs) + DEATH_NOTICE_KEPT_MS,
  };
}

/** Sorts directly after the keys of all notices with the same queue and job name. */
export function lastDeathKey(notice: DeathNotice): string {
  return `${keyPrefixOf(notice)}~`;
}

/** A JSON array without field names, because the log store sets aside space for a notice with each lease. */
export function deathValue({ job, error, claim }: DeathNotice): string {
  const { id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, group } = job;
  return JSON.stringify([
    [id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, group],
    [error.class, cutText(error.message, MESSAGE_BYTES_MAX), error.origin, error.endedBy],
    claim,
  ]);
}

/** Returns `undefined` if the value is not a death notice. */
export function parseDeath(value: string): DeathNotice | undefined {
  try {
    const [job, [errorClass, message, origin, endedBy], claim] = JSON.parse(value);
    const [id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, group] = job;
    return {
      job: { id, queue, name, priority, attempt, maxAttempts, enqueuedAtMs, ...(group && { group }) },
      error: readEarlierError({ class: errorClass, message, ...(origin && { origin }), ...(endedBy && { endedBy }) }),
      ...(claim && { claim }),
    };
  } catch {
    return undefined;
  }
}

function keyPrefixOf({ job: { queue, name } }: DeathNotice): string {
  return `${Buffer.byteLength(queue)}:${queue}/${Buffer.byteLength(name)}:${name}/`;
}
