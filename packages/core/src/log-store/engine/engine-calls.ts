import type {
  ActionOrigin,
  Commit,
  CommitJob,
  DroppedRequestIds,
  EntryWrite,
  FailItem,
  Hold,
  HoldfastError,
  JobEnding,
  JobError,
  Payload,
  PlanRequest,
  RunMeta,
  SelectionPlan,
  SettleResult,
  WorkerName,
} from '@holdfast/contract';
import type { CheckedDedupe, CheckedEvents, CheckedNote, JobShape as CheckedShape } from '@holdfast/contract/internal';
import type { JobExtras } from '../state/records/enqueue-options.js';
import type { EnqueueResult as JobResults, PerJobResults } from '../state/records/enqueue-result.js';

/**
 * The argument and result types of the engine. Ids and tokens are numbers, defaults are filled in, and all values have
 * been validated. `client/` and `host/` translate from and to the public types.
 */

/** Called once, after the call's records are written (for an enqueue: durable). Never called synchronously. */
export type Done<Result> = (error: HoldfastError | undefined, result: Result | undefined) => void;

/**
 * Called synchronously when a call has appended its last record, so that the caller can add a receipt to the same
 * frame. Not called if the call is rejected, for a claim without jobs, or if it only repeats requests.
 */
export type Applied<Result> = (result: Result) => void;

export type { CheckedDedupe, JobExtras, PerJobResults };

/** Callers reuse one `JobShape` object for many jobs, and the engine keys caches on its identity. */
export interface JobShape extends CheckedShape {
  /** See `NewJob.levels`. */
  readonly levels: number;
}

export interface EngineJob {
  readonly shape: JobShape;
  readonly payload: Payload;
  readonly delayMs?: number | undefined;
  readonly runAtMs?: number | undefined;
  readonly expiresInMs?: number | undefined;
  readonly extras?: JobExtras | undefined;
  readonly dedupe?: CheckedDedupe | undefined;
  readonly group?: string | undefined;
  readonly cost?: number | undefined;
  /** The encoded reference to the job that this one was cloned from. */
  readonly cloneOrigin?: Uint8Array | undefined;
}

/**
 * The jobs of one call in columnar form. Per-job objects and strings would dominate the engine's cost for a large
 * batch. A column is absent if no job has a value in it. The caller must not modify the columns after the call.
 */
export interface EngineJobs {
  readonly shapes: ShapeColumn;
  readonly payloads: PayloadColumn;
  /** NaN for jobs without a delay. */
  readonly delaysMs?: Float64Array | undefined;
  /** Epoch milliseconds; NaN for jobs without a start time. */
  readonly runAtsMs?: Float64Array | undefined;
  /** NaN for jobs that never expire. */
  readonly expiresInMs?: Float64Array | undefined;
  /** NaN for jobs with the default cost. */
  readonly costs?: Float64Array | undefined;
  /** This column and the next three are indexed by job and may omit trailing jobs that have no value. */
  readonly extras?: readonly (JobExtras | undefined)[] | undefined;
  readonly dedupes?: readonly (CheckedDedupe | undefined)[] | undefined;
  readonly groups?: readonly (string | undefined)[] | undefined;
  readonly cloneOrigins?: readonly (Uint8Array | undefined)[] | undefined;
  readonly requests?: RequestColumn | undefined;
}

/** The distinct shapes of a batch of jobs, in order of first use. */
export interface ShapeColumn {
  readonly shapes: readonly JobShape[];
  /** For each job, its index into `shapes`. Absent if all jobs have the first shape. */
  readonly places?: Uint32Array | undefined;
}

/**
 * A batch of payloads, with all strings joined into one string and all bytes into one buffer. Copying one long string
 * to another thread is much cheaper than copying a thousand short ones.
 */
export interface PayloadColumn {
  readonly text: string;
  /** Length of each entry: UTF-16 code units for a string, bytes for binary data, 0 for no payload. */
  readonly lengths: Uint32Array;
  /** Kind of each entry (see protocol/payload-column.ts). Absent if all entries are strings. */
  readonly kinds?: Uint8Array;
  /** Absent if no entry is binary. A large buffer is transferred with the message instead of being copied. */
  readonly bytes?: Uint8Array<ArrayBuffer>;
}

/** The idempotent requests in a batch of jobs. Each is stored, repeated or rejected on its own. */
export interface RequestColumn {
  readonly ids: PayloadColumn;
  /** The fingerprints of the requests' jobs, joined: 32 hexadecimal digits each. */
  readonly fingerprints: string;
  /** For each request, the index of its first job and of the job after its last. Other jobs have no request id. */
  readonly ranges: Uint32Array;
}

export interface EnqueueResult extends JobResults {
  /** Jobs that were rejected while others were not. Their other results are meaningless. */
  readonly rejected?: readonly RejectedJobs[];
  /** Present if the call displaced request ids that had not expired. */
  readonly dropped?: DroppedRequestIds;
}

/** A queue whose jobs have so many different names that these probably contain ids. */
export interface ManyNames {
  readonly queue: string;
  /** A lower bound. */
  readonly names: number;
  readonly examples: readonly string[];
}

/** The jobs from index `from` up to, but excluding, `to`. */
export interface RejectedJobs {
  readonly from: number;
  readonly to: number;
  readonly error: HoldfastError;
}

export interface EngineClaim {
  readonly queues: readonly string[];
  readonly names?: readonly string[] | undefined;
  readonly exceptNames?: readonly string[] | undefined;
  /** Identifies the contents of the three lists. With it, the engine reads them only if the key is new. */
  readonly listsKey?: string;
  readonly limit: number;
  readonly leaseMs: number;
  readonly waitMs: number;
  readonly worker: WorkerName;
  readonly concurrency?: number;
}

export interface ClaimedJob {
  readonly id: number;
  readonly token: number;
  readonly shape: JobShape;
  readonly payload: Payload;
  readonly attempt: number;
  readonly crashes: number;
  readonly enqueuedAtMs: number;
  readonly extras: JobExtras | undefined;
  readonly group?: string | undefined;
  readonly runMeta?: RunMeta | undefined;
}

/** A call that may be waiting. `cancel` completes it with an empty result, and does nothing if it has completed. */
export interface Cancellable {
  cancel(): void;
  /** Claims only. A suspended claim keeps waiting, but gets no jobs. `endTurn` must follow. */
  setSuspended?(isSuspended: boolean): void;
}

export interface EngineEndWait {
  readonly queue: string;
  readonly id: string;
}

export interface EngineLeaseRef {
  readonly id: number;
  readonly token: number;
}

export interface EngineAck extends EngineLeaseRef {
  readonly result?: Payload | undefined;
  readonly resultLost?: true;
}

/** See `EndedLease`. */
export interface EngineEndedLease extends EngineLeaseRef {
  readonly unstarted?: true;
}

export interface EngineFail extends EngineEndedLease {
  readonly error: JobError;
  readonly then: FailItem['then'];
}

export interface EngineRelease extends EngineEndedLease {
  readonly delayMs?: number | undefined;
  readonly hold?: Hold | undefined;
}

export interface EngineExtend extends EngineLeaseRef {
  readonly leaseMs: number;
}

export interface EngineNote extends EngineLeaseRef {
  readonly note: CheckedNote;
}

export type SettleDone = Done<readonly SettleResult[]>;
export type SettleApplied = Applied<readonly SettleResult[]>;

/** An operator action on a selection of jobs. The kinds are named after the events in `LIFECYCLE`. */
export type JobAction = RecordedAction | { readonly kind: 'end'; readonly ending: JobEnding };

/** An action that has a record kind of its own. */
export type RecordedAction =
  | { readonly kind: 'redrive' }
  | { readonly kind: 'cancel' | 'remove' | 'runNow' }
  | { readonly kind: 'reschedule'; readonly runAtMs: number }
  | { readonly kind: 'reprioritise'; readonly priority: number }
  | { readonly kind: 'transfer'; readonly queue: string };

export interface EngineClone {
  readonly id: string;
  /** Defaults to the payload of the original job. */
  readonly payload?: Payload | undefined;
  readonly by: ActionOrigin;
}

/** `id` is `undefined` if the job to clone does not exist. */
export interface CloneResult {
  readonly id: number | undefined;
}

export interface EnginePause {
  readonly queue: string;
  readonly forMs?: number | undefined;
  readonly by: ActionOrigin;
}

export interface EngineWrite extends Omit<EntryWrite, 'jobs'> {
  /** How many of the commit's jobs belong to this write. */
  readonly jobCount: number;
}

export type FlowOptions = Pick<CommitJob, 'suspended' | 'noticeTag'>;

export interface EngineCommit extends Omit<Commit, 'writes'> {
  readonly writes: readonly EngineWrite[];
  /** The jobs of all writes, in order. They have no dedupe keys or request ids. */
  readonly jobs?: EngineJobs | undefined;
  /** One item per job; absent if no job has such options. */
  readonly flowOptions?: readonly FlowOptions[];
}

export type CommitOutcome =
  /** The writes that are not deletions have consecutive versions, and the jobs have consecutive ids. */
  | { readonly outcome: 'committed'; readonly firstVersion: number; readonly firstId: number }
  | { readonly outcome: 'conflict' };

/** A request for one slice of a plan. */
export interface EnginePlan {
  readonly planned: PlanRequest;
  /** Taken from the result of the first slice. */
  readonly asOf?: string | undefined;
  /** Taken from the result of the previous slice. */
  readonly cursor?: string | undefined;
  readonly jobsMax: number;
}

export interface PlanPart extends Omit<SelectionPlan, 'matched'> {
  readonly scanned: number;
  /** Absent on the last slice. */
  readonly next?: string | undefined;
}

/** One long poll for events. */
export interface EngineEvents extends CheckedEvents {
  /** How long to wait for the first event. */
  readonly waitMs: number;
}

export interface CompactionResult {
  /** The files in the directory that are not part of the log and may hold deleted data, as in `quarantine/`. */
  readonly skippedFiles: readonly string[];
}
