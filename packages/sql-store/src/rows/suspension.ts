import type { JobState } from '@holdfast/contract';

/**
 * The `run_at_ms` of a suspended job, whose real start time is in `suspended_run_at_ms`. It is later than any valid
 * time, so suspended jobs lie at the end of the index of due times, where promotion never reads.
 */
export const NEVER_MS = Number.MAX_SAFE_INTEGER;

export interface SuspensionColumns {
  /** The start time of a suspended job. Null for any other job. */
  readonly suspended_run_at_ms?: number | null;
}

export function isSuspended({ suspended_run_at_ms }: SuspensionColumns): boolean {
  return typeof suspended_run_at_ms === 'number';
}

/** The token and the attempt number of the `attempt` row that holds the error of a failed job. */
export const NO_ATTEMPT = 0;

/** Whether a decision has failed the job. No other job is dead without an attempt. */
export function hasFailed({ state, attempts }: { readonly state: JobState; readonly attempts?: number }): boolean {
  return state === 'dead' && attempts === 0;
}

/** The start time of a job, whether or not it is suspended. */
export function runAtOf(row: SuspensionColumns & { readonly run_at_ms: number }): number {
  return row.suspended_run_at_ms ?? row.run_at_ms;
}

/** The columns that hold the start time of a waiting job. */
export function startColumns(runAtMs: number, suspended: boolean) {
  return { run_at_ms: suspended ? NEVER_MS : runAtMs, suspended_run_at_ms: suspended ? runAtMs : null };
}
