/**
 * The interface for moving all data from one store to another (docs/operations/moving-stores.md). Not for applications:
 * it exposes the stores' internal representation and changes with it.
 */
import type { Entry, JobMark } from './entries.js';
import { HoldfastError } from './errors.js';
import type { Attempt, Backoff, CancelCause, Enqueued, JobHeaders, JobState, OperatorAction, Payload } from './job.js';
import type { JobError } from './job-error.js';
import type { JobMeta, RunMeta } from './job-meta.js';
import type { LimitScope, Starts } from './limit-store.js';
import type { QueuePause } from './queue-status.js';

/** A store's id and counters. */
export interface StoreIdentity {
  /** 16 bytes, in hexadecimal. */
  readonly storeId: string;
  /** Greater than every job number issued so far. */
  readonly nextNumber: number;
  readonly nextToken: number;
  /** Greater than every `ExportedEnd.order` issued so far. */
  readonly nextEnd: number;
  /** The lower bound for the `rankAtMs` of jobs that are enqueued without a delay. */
  readonly rankFloorMs: number;
}

/** A job's complete state, with numeric ids and tokens. */
export interface ExportedJob {
  readonly number: number;
  readonly queue: string;
  readonly name: string;
  readonly state: JobState;
  readonly priority: number;
  readonly attempts: number;
  readonly maxAttempts: number | null;
  readonly backoff: Backoff;
  readonly payload: Payload;
  readonly timeoutMs?: number;
  readonly headers?: JobHeaders;
  /** Absent if they are `BUILT_IN_LEVELS`. */
  readonly levels?: number;
  readonly meta?: JobMeta;
  readonly runMeta?: RunMeta;
  readonly group?: string;
  /** The job's position in its group, if that is not `number`. It is drawn from the job numbers. */
  readonly groupPosition?: number;
  /** Absent if it is 1. */
  readonly cost?: number;
  readonly suspended?: true;
  readonly mark?: JobMark['state'];
  readonly noticeTag?: string;
  readonly enqueuedAtMs: number;
  readonly runAtMs: number;
  readonly updatedAtMs: number;
  /** The sort key within a priority. Present if the job can still be claimed. */
  readonly rankAtMs?: number;
  /** Present while the job can expire. */
  readonly expiresAtMs?: number;
  readonly dedupe?: ExportedKey;
  /** Present if the job is leased. */
  readonly lease?: {
    readonly token: number;
    readonly worker: string;
    readonly leasedAtMs: number;
    readonly leaseMs: number;
  };
  /** Only for a leased job. See `JobStore.enqueue`. */
  readonly correction?: ExportedCorrection;
  /** Present if the job has ended. */
  readonly end?: ExportedEnd;
  readonly clonedFrom?: number;
  /** Oldest first, including the running or successful attempt. */
  readonly attemptLog: readonly ExportedAttempt[];
  /** Oldest first. */
  readonly acts: readonly OperatorAction[];
  /** Whether older attempts or actions were dropped from the history. */
  readonly historyCut: boolean;
}

/** A job as it was given to `enqueue`, at the time `enqueuedAtMs`. */
export type ExportedCorrection = Pick<
  ExportedJob,
  | 'name'
  | 'priority'
  | 'maxAttempts'
  | 'backoff'
  | 'payload'
  | 'timeoutMs'
  | 'headers'
  | 'levels'
  | 'meta'
  | 'group'
  | 'groupPosition'
  | 'cost'
  | 'enqueuedAtMs'
  | 'runAtMs'
  | 'expiresAtMs'
> & { readonly keyForMs: number };

export interface ExportedKey {
  readonly key: string;
  /**
   * Present if the job holds the key: the end of its deduplication window, 0 if it has none, or the latest possible
   * time for `until: 'deleted'`. A key with `windowMs` is exported on its own, like the window of a deleted job.
   */
  readonly takenUntilMs?: number;
  /** The time of the first debounced call that the job stands for. Present until it starts or releases the key. */
  readonly debouncedSinceMs?: number;
  readonly isDebounced?: true;
}

export interface ExportedEnd {
  /** The job's position in the order in which jobs ended. */
  readonly order: number;
  /** The token of the lease that completed the job. */
  readonly token?: number;
  readonly result?: Payload;
  readonly resultLost?: true;
  /** Present if the job was cancelled. */
  readonly cancelCause?: CancelCause;
  /** Present if the job is dead without any attempt. */
  readonly error?: JobError;
}

export type ExportedAttempt = Attempt & { readonly token: number };

/** A queue that has held a job or was paused. */
export interface MovedQueue {
  readonly name: string;
  readonly pause?: QueuePause;
}

/** A dedupe key whose window is still open although its job has been deleted. */
export interface MovedKey {
  readonly queue: string;
  readonly key: string;
  readonly number: number;
  readonly untilMs: number;
}

/** A remembered `requestId` and the result of its enqueue. */
export interface MovedRequest {
  readonly id: string;
  readonly fingerprint: string;
  readonly atMs: number;
  readonly answers: readonly Enqueued[];
}

/** An entry without its version, which the target store assigns. */
export interface MovedEntry extends Omit<Entry, 'version'> {
  readonly namespace: string;
}

/** The recent starts and the hold of a scope that has either. Expired ones may be included. */
export interface MovedUsage {
  readonly scope: LimitScope;
  readonly starts: Starts;
  readonly heldUntilMs?: number;
}

/** Job counts by queue and state. */
export type JobCounts = ReadonlyMap<string, Readonly<Record<JobState, number>>>;

/** A consistent snapshot of a store. */
export interface StoreContents {
  readonly identity: StoreIdentity;
  /** Counted independently of `jobs`, so that the two can be compared. */
  counts(): Promise<JobCounts>;
  queues(): Promise<readonly MovedQueue[]>;
  /** Yields batches in order of job number. Each call starts from the beginning. */
  jobs(): AsyncIterable<readonly ExportedJob[]>;
  keys(): AsyncIterable<readonly MovedKey[]>;
  /** Oldest first. */
  requests(): AsyncIterable<readonly MovedRequest[]>;
  /** Ordered by the UTF-8 bytes of namespace and key. */
  entries(): AsyncIterable<readonly MovedEntry[]>;
  /** In no particular order. The limits themselves are entries. */
  limitUsage(): AsyncIterable<readonly MovedUsage[]>;
  /**
   * Called after copying and before the copy is committed.
   * @throws MoveRejectedError if the store was used in the meantime
   */
  requireUnchanged(): Promise<void>;
}

/** What a move records in its source. A store that has it rejects changes with `StoreSealedError`. */
export interface MoveSeal {
  /** The location of the target, without a password. */
  readonly target: string;
  readonly atMs: number;
}

/**
 * Durably seals the store that is being read, before any waiting process can change it. Its contents cannot be read
 * afterwards. If the store has a seal, this keeps it, and completes it if an earlier call was interrupted.
 */
export type SealStore = (seal: MoveSeal) => Promise<void>;

/** A store that can be the source or the target of a move. */
export interface MovableStore {
  /** For display. Never contains a password. */
  readonly location: string;
  /** A canonical location, equal for different paths or URLs of the same store. */
  place(): Promise<string>;
  /** Returns the store's id, or `undefined` if the store does not exist or has never been used. */
  storeId(): Promise<string | undefined>;
  /**
   * Calls `read` with a snapshot of the entire store, while no other process can change or move it.
   * @throws MoveRejectedError if the store is in use
   */
  readWhole<Result>(read: (contents: StoreContents, seal: SealStore) => Promise<Result>): Promise<Result>;
  /**
   * Atomically imports another store's contents and identity. `check` verifies the copy before it is committed; if it
   * throws, nothing is kept.
   * @throws MoveRejectedError if this store is not empty or is in use
   */
  take<Result>(contents: StoreContents, check: (copy: StoreContents) => Promise<Result>): Promise<Result>;
  /** Returns `undefined` if the store is not sealed or does not exist. A copy of a log can lack the seal's fields. */
  readSeal(): Promise<Partial<MoveSeal> | undefined>;
  /** @returns whether the store was sealed */
  unseal(): Promise<boolean>;
  close(): Promise<void>;
}

/**
 * The source or the target of a move does not meet a requirement, so nothing was changed. Follow the error's
 * `nextStep`. See docs/operations/moving-stores.md#requirements.
 */
export class MoveRejectedError extends HoldfastError {
  readonly location: string;
  /** What is wrong, worded to follow the location: `is not empty`. */
  readonly problem: string;
  /** What to do about it. */
  readonly nextStep: string;

  constructor(location: string, problem: string, nextStep: string) {
    super('MOVE_REFUSED', 'rejected', `${location} ${problem}. ${nextStep}`);
    this.location = location;
    this.problem = problem;
    this.nextStep = nextStep;
  }
}

/** The error for a target that holds another store, whose jobs may be in use. */
export function occupiedTarget(location: string, alternative: string): MoveRejectedError {
  const nextStep =
    'A move cannot merge two stores. To keep the jobs of both, copy the leased, ready and scheduled jobs with ' +
    `holdfast export and holdfast import. Otherwise, ${alternative}.`;
  return new MoveRejectedError(location, 'is not empty', nextStep);
}

/** The connection to a store was lost during a move. Run the move again. */
export class MoveInterruptedError extends HoldfastError {
  readonly location: string;
  /** The last error from the store or the network, as a sentence. */
  readonly detail: string;
  readonly nextStep =
    'Run the move again when the store is reachable. It completes an unfinished move, and detects a finished one.';

  constructor(location: string, detail: string, options?: { cause?: unknown }) {
    super('MOVE_INTERRUPTED', 'unknown', `The connection to ${location} was lost during the move. ${detail}`, options);
    this.location = location;
    this.detail = detail;
  }
}
