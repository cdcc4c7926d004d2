import type { RetentionOptions } from '@holdfast/contract';
/** What one store process does between opening the store and exiting. */
export interface ProcessPlan {
  readonly directory: string;
  readonly journal: string;
  readonly seed: number;
  readonly round: number;
  /** `work` runs until killed. `drain` settles every job and closes. `inspect` only lists the jobs and closes. */
  readonly what: 'work' | 'drain' | 'inspect';
  readonly segmentBytes: number;
  readonly retention: RetentionOptions;
  readonly diskReserveBytes?: number;
  /** Producers pause above this many live jobs, because every open lists them all. */
  readonly liveJobsMax: number;
  /** Call numbers continue from this value. */
  readonly firstCall: number;
  /** Leases from an earlier process, to be retried as stale tokens. */
  readonly oldLeases: readonly { readonly id: string; readonly token: string }[];
  /** Makes the process end itself after a number of journal lines. */
  readonly ownEnd?: OwnEnd;
}

export interface OwnEnd {
  readonly afterLines: number;
  /** SIGKILL, or `process.exit` without closing the store. */
  readonly by: 'kill' | 'exit';
}

/** The exit code of a process that deliberately exits without closing its store. */
export const EXIT_UNCLOSED = 7;
