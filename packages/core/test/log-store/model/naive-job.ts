import type { JobMark, JobState } from '@holdfast/contract';
import type { CheckedDedupe } from '@holdfast/contract/internal';
import { NaiveNotes } from './naive-notes.js';

/** A job in the model. */
export interface NaiveJob {
  readonly id: number;
  queue: string;
  name: string;
  priority: number;
  maxAttempts: number | null;
  enqueuedAtMs: number;
  payload: string;
  key: string | undefined;
  /** When the dedupe window ends; 0 if there is none. */
  keyUntilMs: number;
  takesKey: boolean;
  debounces: boolean;
  debouncedSinceMs: number | undefined;
  suspended: boolean;
  mark?: JobMark['state'] | undefined;
  /** The last `replace` call during the current lease. */
  correction?: { readonly spec: NaiveSpec; readonly atMs: number } | undefined;
  /** 0 if the job never expires or has been leased. */
  expiresAtMs: number;
  state: JobState;
  attempts: number;
  runAtMs: number;
  rankAtMs: number;
  /** The last record scheduled the job, so a replay finds it scheduled until the wall clock reaches its start time. */
  waits: boolean;
  token: number;
  deadlineMs: number;
  /** The order in which finished jobs are deleted. */
  endedOrder: number;
  endedAtMs: number;
  readonly notes: NaiveNotes;
}

export interface NaiveSpec {
  readonly queue: string;
  readonly name: string;
  readonly priority: number;
  readonly maxAttempts: number | null;
  readonly delayMs: number;
  readonly expiresInMs?: number | undefined;
  readonly payload?: string;
  readonly dedupe?: CheckedDedupe | undefined;
}

/**
 * @param holder the job that this one replaces or runs after
 * @param nextRank returns the rank of a job without a delay
 */
export function newNaiveJob(
  id: number,
  { delayMs, expiresInMs, dedupe, payload = '', ...spec }: NaiveSpec,
  wallMs: number,
  holder: NaiveJob | undefined,
  nextRank: () => number,
): NaiveJob {
  const debounces = dedupe?.onConflict === 'debounce';
  const sinceMs = holder?.debouncedSinceMs ?? wallMs;
  const runAtMs = Math.min(wallMs + delayMs, sinceMs + (dedupe?.delayMsMax ?? Number.POSITIVE_INFINITY));
  const suspended =
    holder !== undefined && (holder.id === id ? holder.suspended : debounces || holder.state !== 'leased');
  const waits = runAtMs > wallMs || suspended;
  return {
    ...spec,
    id,
    payload,
    enqueuedAtMs: wallMs,
    state: waits ? 'scheduled' : 'ready',
    attempts: 0,
    runAtMs,
    rankAtMs: delayMs > 0 || runAtMs < wallMs ? runAtMs : nextRank(),
    waits,
    token: 0,
    deadlineMs: 0,
    expiresAtMs: expiresInMs === undefined ? 0 : wallMs + expiresInMs,
    endedOrder: 0,
    endedAtMs: 0,
    notes: new NaiveNotes(),
    key: dedupe?.key,
    keyUntilMs: dedupe === undefined || dedupe.forMs === 0 ? 0 : wallMs + dedupe.forMs,
    takesKey: dedupe !== undefined,
    debounces,
    debouncedSinceMs: debounces ? sinceMs : undefined,
    suspended,
  };
}
