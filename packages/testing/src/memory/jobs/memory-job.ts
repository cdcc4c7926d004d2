import type {
  Attempt,
  CancelCause,
  JobError,
  JobId,
  JobMark,
  JobState,
  LeaseToken,
  NewJob,
  OperatorAction,
  Payload,
  RunMeta,
} from '@holdfast/contract';
import type { CheckedDedupe, JobExtras, JobShape } from '@holdfast/contract/rules';

/** One instant on both clocks. */
export interface Instant {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

export interface MemoryLease {
  readonly worker: string;
  readonly token: LeaseToken;
  readonly leasedAtMs: number;
  leaseMs: number;
  /** Monotonic time. */
  deadlineMs: number;
  extensions: number;
  correction?: Correction | undefined;
}

/** A job that a `replace` call gave while the holder of its key was leased. See `JobStore.enqueue`. */
export interface Correction {
  readonly job: NewJob;
  readonly calledAtMs: number;
  /** Present if the job has a group. */
  readonly position: number | undefined;
}

/** The complete state of a job. */
export interface MemoryJob {
  readonly id: string;
  /** Increases with each enqueued job. */
  readonly number: number;
  /** Replaced, not mutated, when the priority or queue changes. */
  shape: JobShape;
  payload: Payload;
  readonly levels: number;
  extras: JobExtras;
  runMeta?: RunMeta;
  readonly group?: string;
  /** The sort key within an ordered group. It equals `number` unless a redrive sent the job to the back. */
  position: number;
  readonly cost: number;
  /** `untilMs` is the end of the key's window, or 0 if it has none. */
  dedupe?: { readonly key: string; readonly untilMs: number; readonly until?: CheckedDedupe['until'] };
  readonly isDebounced?: true;
  /** Whether the job currently holds its dedupe key. */
  holdsKey: boolean;
  /** The time of the first debounced call that the job stands for. Cleared when it is leased or releases its key. */
  debouncedSinceMs?: number;
  enqueuedAtMs: number;
  state: JobState;
  /** Keeps a scheduled job from becoming ready. */
  suspended?: true;
  /** Cleared when the job ends or is transferred. */
  mark?: JobMark['state'];
  readonly noticeTag?: string;
  attempts: number;
  runAtMs: number;
  /** The sort key within a priority. Retries and releases keep it; a redrive resets it. */
  rankAtMs: number;
  updatedAtMs: number;
  /** The sequence number of the job's last state change, which plans compare with their `asOf`. */
  changeNumber: number;
  /** Like `updatedAtMs`, but not updated when the job merely becomes due. */
  recordedAtMs: number;
  /** Whether the job was last scheduled with a delay. If so, a restart schedules it again if the clock was set back. */
  waits: boolean;
  /** Cleared when the job is first leased. */
  expiresAtMs?: number;
  lease?: MemoryLease;
  /** The token of the ack that completed the job. */
  completedBy?: LeaseToken;
  result?: Payload;
  resultLost?: true;
  readonly clonedFrom?: JobId;
  cancelCause?: CancelCause;
  /** Present while the job is dead by a decision, without any attempt. */
  failure?: JobError;
  /** The job's position in the order in which jobs ended. Absent until it ends. */
  endedNumber?: number;
  attemptLog: Attempt[];
  acts: OperatorAction[];
}

export type LiveJob = MemoryJob & { lease: MemoryLease };

export function isLeased(job: MemoryJob): job is LiveJob {
  return job.lease !== undefined;
}
