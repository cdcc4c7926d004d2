import type { JobState } from '@holdfast/contract';
import type { StaleJobStatements } from './actions/stale-statements.js';
import type { CorrectionStatements } from './corrections/correction-statements.js';
import type { DecisionStatements } from './decisions/decision-statements.js';
import type { EntryStatements, EntrySwap } from './entries/entry-statements.js';
import type { FollowerStatements } from './followers/follower-statements.js';
import type { LimitStatements } from './limits/limit-statements.js';
import type { DueWorkRow, ForgottenRow, MaintenanceStatements } from './maintenance/maintenance-statements.js';
import type { SealRow } from './moving/move-seal.js';
import type { BatchReads } from './queries/batch-reads.js';
import type { QueryStatements } from './queries/query-statements.js';
import type {
  EnqueuedRow,
  KeyHolderRow,
  KeyRow,
  KeyWindowRow,
  NewGroup,
  NewJobRow,
  NewRequestRow,
} from './rows/enqueue-rows.js';
import type { FactColumns, RareFacts } from './rows/job-facts.js';
import type { EndRow } from './rows/job-rows.js';
import type {
  CompletedLease,
  ExtendedLease,
  FailedLease,
  LeaseKey,
  LeaseLockRow,
  NoticeFlag,
  ReleasedLease,
  SettledRow,
} from './rows/lease-rows.js';
import type { ConcurrencyLimits, TurnLimits } from './rows/limit-rows.js';
import type { MarkedLease } from './rows/marks.js';
import type { AttemptNoteRow, NoteRow, RunMetaRow } from './rows/note-rows.js';
import type { PauseRow, QueueHeadRow } from './rows/queue-rows.js';
import type { SuspensionColumns } from './rows/suspension.js';
import type { StatementSignature } from './statement-signature.js';

/**
 * The operations that a dialect implements, with their parameters and result rows. Each must be atomic and use a single
 * reading of the database clock. It can be one SQL statement, or several in one transaction. One that ends or
 * revives a job with a `notice_tag`, or removes it unfinished, also writes its end notice.
 */
export interface Statements
  extends CorrectionStatements,
    DecisionStatements,
    EntryStatements,
    FollowerStatements,
    LimitStatements,
    MaintenanceStatements,
    QueryStatements,
    StaleJobStatements {
  /** Inserts jobs and returns them in input order, with increasing numbers. */
  enqueue: StatementSignature<[jobs: readonly NewJobRow[]], EnqueuedRow>;
  /** Like `enqueue`, for jobs with dedupe keys. The keys are already locked. */
  enqueueKeyed: StatementSignature<[jobs: readonly NewJobRow[]], EnqueuedRow>;
  /**
   * Overwrites a waiting job, keeping its number and its suspension. Returns no row if the job is no longer waiting.
   * With `keepsSince`, a debounced job also keeps the time of the first call.
   */
  replace: StatementSignature<[jobs: readonly [NewJobRow], number: number, keepsSince?: boolean], EnqueuedRow>;
  /** Locks and returns those of the jobs that are waiting and still hold their dedupe key. */
  holdWaiting: StatementSignature<[numbers: readonly number[]], EnqueuedRow>;
  /**
   * Locks and returns those of the jobs that are waiting past their expiry. Their expiry moves back to their latest
   * change, so that it has passed even for a claim that read the clock earlier.
   */
  backdateExpiry: StatementSignature<[numbers: readonly number[]], { readonly number: number }>;
  /**
   * Moves distinct jobs to the back of their groups, in order. Returns those that are unfinished or dead, with or
   * without a group. It may miss a job that moves to another table meanwhile. `positions` are those that have
   * already been drawn for the jobs.
   */
  moveToBack: StatementSignature<
    [numbers: readonly number[], positions?: readonly number[] | undefined],
    Pick<EnqueuedRow, 'number' | 'queue_id'>
  >;
  /** Returns ascending positions behind all existing jobs. */
  drawPositions: StatementSignature<[count: number], { readonly position: number }>;
  /** What distinguishes a job from its replacement. It runs in the application's transaction. */
  jobIdentity: StatementSignature<
    [number: number],
    Pick<NewJobRow, 'name' | 'payload_text' | 'payload_bytes'> & { readonly at_ms: number }
  >;
  /** Marks those of the leases that are current, if their jobs have a key or a group. */
  mark: StatementSignature<[leases: readonly MarkedLease[]], never>;
  /** Like `enqueue`, and records the job as a clone of `origin`. */
  clone: StatementSignature<
    [jobs: readonly [NewJobRow], origin: number, actor: string, reason: string | null],
    AffectedRow
  >;
  /** Locks names until the transaction ends. All callers lock in the same order, to avoid deadlocks. */
  lockNames: StatementSignature<[kind: NameKind, names: readonly string[]], object>;
  /** Like `lockNames`, without waiting. Returns the indexes of the names that another transaction has locked. */
  tryLockNames: StatementSignature<[kind: NameKind, names: readonly string[]], { readonly index: number }>;
  /** The live jobs that hold these dedupe keys, ordered by number. */
  keyHolders: StatementSignature<[keys: readonly KeyRow[]], KeyHolderRow>;
  /** The dedupe windows that are still open, and those that have only ended because their job has expired. */
  keyWindows: StatementSignature<[keys: readonly KeyRow[]], KeyWindowRow>;
  findRequests: StatementSignature<[ids: readonly string[], keptMs: number], Omit<NewRequestRow, 'jobs'>>;
  /** Records requests with distinct ids, overwriting expired ones. The ids are already locked. */
  keepRequests: StatementSignature<[requests: readonly NewRequestRow[]], object>;

  /**
   * Leases ready jobs in priority order, skipping those that a concurrent claim has locked. It leases nothing if a
   * queue with ready jobs is limited, which means that it has limits, a hold or a ready job with a group. It then
   * returns a `DeferredRow` for each queue that has ready jobs and is not paused.
   */
  claim: StatementSignature<
    [queueIds: readonly number[], names: readonly string[] | null, limit: number, leaseMs: number, worker: string],
    ClaimRow | DeferredRow
  >;
  /** Leases ready jobs that this transaction has locked, and returns them in the given order. */
  leaseJobs: StatementSignature<[numbers: readonly number[], atMs: number, leaseMs: number, worker: string], ClaimRow>;
  /**
   * The next claimable job of each queue that has one and is not paused. For a limited queue, its first ready job of
   * any name, which no claimable job precedes. Takes no locks.
   */
  queueHeads: StatementSignature<[queueIds: readonly number[], names: readonly string[] | null], QueueHeadRow>;
  /** The names of a queue's next ready jobs that have not expired. Takes no locks. */
  nextNames: StatementSignature<[queueId: number, limit: number], { readonly name: string }>;
  /** Up to `limit` different names that ready jobs of the queue have, in any order. Takes no locks. */
  readyNames: StatementSignature<[queueId: number, limit: number], { readonly name: string }>;
  /** `ack`, `fail` and `release` receive each lease once, and return those that were live. */
  ack: StatementSignature<[leases: readonly CompletedLease[]], SettledRow>;
  /** With `unlessCorrected`, this and `release` change nothing if one of the jobs has a correction. */
  fail: StatementSignature<
    [leases: readonly FailedLease[], outcome: 'failed' | 'leaseExpired', unlessCorrected?: boolean],
    SettledRow
  >;
  release: StatementSignature<[leases: readonly ReleasedLease[], unlessCorrected: boolean], SettledRow>;
  /** Must not wait for row locks. */
  extend: StatementSignature<[leases: readonly ExtendedLease[]], LeaseLockRow & { readonly worker: string }>;
  /** Returns the live leases, and locks those that no other transaction has locked. */
  holdLeases: StatementSignature<[leases: readonly LeaseKey[]], LeaseLockRow>;
  /** Of these locked leases, those worth waiting for: any that stay live or that a sweep is ending, but no acks. */
  leasesToAwait: StatementSignature<[leases: readonly LeaseKey[]], LeaseKey>;
  /** The queue and state of each job. */
  locate: StatementSignature<[numbers: readonly number[]], LocatedRow>;
  /** Each lease with the notes of all attempts of its job, ordered by token. */
  notedLeases: StatementSignature<
    [leases: readonly LeaseKey[]],
    LeaseKey & { readonly notes: readonly AttemptNoteRow[] | null }
  >;
  keepNotes: StatementSignature<[notes: readonly NoteRow[]], object>;
  /** Sets the `run_meta` of distinct leased jobs, and its stamp. */
  keepRunMeta: StatementSignature<[rows: readonly RunMetaRow[]], object>;

  /** Actions return the jobs they changed: those in a suitable state and, given a snapshot, unchanged since then. */
  cancel: StatementSignature<ActionValues, AffectedRow>;
  /**
   * Clears `run_meta`, and skips failed jobs. In the `continuing` queues, grouped jobs draw positions from the job
   * numbers, in input order.
   */
  redrive: StatementSignature<[...ActionValues, continuing: readonly string[]], AffectedRow>;
  runNow: StatementSignature<ActionValues, AffectedRow>;
  /** Locks those of these jobs that are ready, and unchanged since the snapshot if there is one. */
  lockUnchanged: StatementSignature<[numbers: readonly number[], snapshot: string | null], AffectedRow>;
  /** Keeps only each job's latest `historyMax` such actions, because an application can postpone a job without end. */
  reschedule: StatementSignature<
    [...ActionValues, runAtMs: number, historyMax: number],
    AffectedRow & { readonly waits_ms: number }
  >;
  reprioritise: StatementSignature<[...ActionValues, priority: number], AffectedRow>;
  /** Moves jobs to another queue, skipping those that are already in it. Suspended jobs stay suspended. */
  transfer: StatementSignature<[...ActionValues, queueId: number], AffectedRow & { readonly was_follower?: boolean }>;
  remove: StatementSignature<[numbers: readonly number[], snapshot: string | null], AffectedRow>;
  /**
   * Deletes and counts those of the jobs that are still in this state, for retention. Skips jobs that are locked or
   * awaited, or that ended less than `minAgeMs` ago. The running total includes the jobs up to end number `through`.
   */
  forget: StatementSignature<
    [numbers: readonly number[], state: JobState, minAgeMs: number | null, through: number],
    ForgottenRow
  >;
  /** Cancels jobs that did not start before their expiry, earliest first. */
  expireJobs: StatementSignature<[limit: number], AffectedRow>;

  /** Protects jobs from retention for a process that waits for them, or renews that protection. */
  holdAwaited: StatementSignature<[numbers: readonly number[], processId: number, forMs: number], object>;
  releaseAwaited: StatementSignature<[numbers: readonly number[], processId: number], object>;
  /** The ended jobs among these, with their result or the error of their last attempt. */
  ends: StatementSignature<[numbers: readonly number[]], EndRow>;

  /** The current database snapshot, in the format that `encodeAsOf` takes. */
  snapshot: StatementSignature<[], { readonly snapshot: string }>;
  /** Whether the database has reached the snapshot's upper bound. */
  hasBeen: StatementSignature<[end: string], { readonly has_been: boolean }>;
  /** Job counts by state for one queue or all, and the snapshot in which they hold. */
  plannedCounts: StatementSignature<
    [queueId: number | null],
    {
      readonly snapshot: string;
      readonly counts: readonly (readonly [queue: string, state: JobState, count: number])[] | null;
    }
  >;

  /** Writes the worker heartbeat of a process, and deletes heartbeats older than `forgottenMs`. */
  tellWorkers: StatementSignature<[processId: number, workers: string, forgottenMs: number], object>;
  /** The worker heartbeats of all other processes. */
  crews: StatementSignature<[processId: number], { readonly workers: string; readonly told_at_ms: number }>;
  /** Lease counts by worker, plus one row with a null worker that carries the time. */
  busyWorkers: StatementSignature<[], BusyWorkerRow>;

  queueIds: StatementSignature<[names: readonly string[]], { readonly id: number; readonly name: string }>;
  queueNames: StatementSignature<[ids: readonly number[]], { readonly id: number; readonly name: string }>;
  addQueues: StatementSignature<[names: readonly string[]], object>;
  pause: StatementSignature<[queueId: number, forMs: number | null, actor: string, reason: string | null], PauseRow>;
  /** Returns a row if the queue was paused. */
  resume: StatementSignature<[queue: string, actor: string], object>;

  /** Marks the store as opened. Only the first caller gets `is_new`. */
  meta: StatementSignature<[], MetaRow>;
  /** Like `meta`, without marking the store. */
  readMeta: StatementSignature<[], MetaRow>;
  /** Returns a row if a move has sealed the store. */
  readSeal: StatementSignature<[], SealRow>;
  /**
   * Advances the counters of jobs, tokens, queues and processes if the database was restarted, promoted or restored
   * since they were last advanced. `incarnation` changes with each such event, and is null if the schema is too old.
   */
  protectIds: StatementSignature<[isForced: boolean], { readonly incarnation: number | null }>;
  /** The time since `protectIds` last advanced the counters. Null or no row if it never has. */
  sinceSkip: StatementSignature<[], { readonly elapsed_ms: number | null }>;
  /** A text that is equal on two connections only if the store's table names mean the same tables on both. */
  identity: StatementSignature<[], { readonly identity: string }>;
  nextProcess: StatementSignature<[], { readonly id: number }>;
  time: StatementSignature<[], { readonly at_ms: number }>;
  /** `null` for a value that the server does not disclose. */
  storage: StatementSignature<[], { readonly bytes: number | null; readonly log_place: string | null }>;
  /** Turns event writing on for `forMs`. Listeners renew it periodically. */
  listenOn: StatementSignature<[forMs: number], object>;
  lastEvent: StatementSignature<[], { readonly id: number }>;
  /** The events after `after`, except those in `seen`. */
  events: StatementSignature<[after: number, seen: readonly number[], limit: number], EventRow>;
}

export type ActionValues = [numbers: readonly number[], snapshot: string | null, actor: string, reason: string | null];

export type StatementName = keyof Statements;

/** Runs statements, either in autocommit mode or inside one transaction. */
export interface Queries {
  run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]>;
  /**
   * Only in the store's own transactions: like `run`, but may resolve before the statement is sent. It then travels
   * with the next statement or the commit, which reports its error.
   */
  defer?<Name extends StatementName>(name: Name, values: Statements[Name]['values']): Promise<unknown>;
  /** Only in the store's own transactions: runs their last statement, and may commit in the same round trip. */
  readonly runAndCommit?: Queries['run'];
  /**
   * Only in the store's own transactions: from now on, a longer wait for a lock ends the transaction with a
   * `LockTimeoutError`. MySQL rounds up to whole seconds. Call it at most once.
   */
  limitLockWaits?(ms: number): void;
  /**
   * An optional shortcut in an application's transaction: `SqlDatabase.enqueueIfNew` for a single call. It must take
   * its locks in the order of the general statements, which follow in the same transaction if it returns no rows.
   */
  tryEnqueue?(group: NewGroup): Promise<readonly EnqueuedRow[]>;
}

export interface SqlDatabase extends Queries {
  readonly batchReads: BatchReads;
  /** Sends the statements of `work`, which must start all of them synchronously, in one round trip. */
  batch?<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result>;
  /** Runs `work` in a transaction, which is rolled back if it throws. After a rollback by the server, it runs again. */
  transaction<Result>(work: (queries: Queries) => Promise<Result>, options?: TransactionOptions): Promise<Result>;
  /** An optional shortcut. Stores nothing and returns no rows if a request id or dedupe key is locked or in use. */
  enqueueIfNew?(group: NewGroup): Promise<readonly EnqueuedRow[]>;
  /** An optional shortcut: `enqueueIfNew` and then `claim`, in one commit. Returns `undefined` if it does not apply. */
  enqueueAndClaim?(
    group: NewGroup,
    values: Statements['claim']['values'],
  ): Promise<readonly [enqueued: readonly EnqueuedRow[], claimed: readonly Statements['claim']['row'][]]> | undefined;
  /**
   * An optional shortcut: `enqueueIfNew` and, after its commit, a broadcast, in one round trip. The result does not
   * depend on the broadcast, whose outcome goes to `ended`. Returns `undefined` if it does not apply.
   */
  enqueueAndNotify?(
    group: NewGroup,
    message: string,
    ended: (isSent: boolean) => void,
  ): Promise<readonly EnqueuedRow[]> | undefined;
  /** An optional shortcut: a whole commit. Resolves to false on a conflict, and returns `undefined` if unavailable. */
  swapEntry?(swap: EntrySwap): Promise<boolean> | undefined;
  /** An optional shortcut: the periodic checks of an idle process, in one statement. */
  pollIdle?(
    queues: readonly string[],
    namespaces: readonly string[],
    readsDue: boolean,
    readsLeader: boolean,
  ): Promise<IdlePollRow>;
  /** Rejects with the cause if the database is kept from removing so many old row versions that claims slow down. */
  checkVacuum?(): Promise<void>;
  /**
   * Set if `tryLockNames` can fail for a name because another name is locked. Returns the names for which `lockNames`
   * would wait.
   */
  heldNames?(kind: NameKind, names: readonly string[]): Promise<readonly string[]>;
  /** Set if `lockNames` leaves rows behind. Deletes a batch of them, and resolves to whether more may remain. */
  forgetLocks?(): Promise<boolean>;
  /**
   * An optional shortcut: `claim` for queues whose only limit is their concurrency. It must hold no lock while it waits
   * for this process. Settings defer a queue only if their revision has changed.
   */
  claimWithin?(
    limits: ConcurrencyLimits,
    values: Statements['claim']['values'],
  ): Promise<readonly Statements['claim']['row'][]>;
  /**
   * An optional shortcut: a limited claim on a backlog of groups, which holds no lock while it waits for this process.
   * It either leases `limit` jobs or changes nothing.
   */
  claimInTurns?(
    limits: TurnLimits,
    values: [names: readonly string[] | null, limit: number, leaseMs: number, worker: string],
  ): Promise<readonly ClaimRow[]>;
}

/** A column that was not requested is null. */
export interface IdlePollRow {
  /** Those of the queues that have ready jobs and are not paused. */
  readonly queues: readonly string[];
  readonly commits: readonly Statements['entryCommits']['row'][];
  readonly due: DueWorkRow | null;
  readonly has_leader: boolean | null;
}

export interface TransactionOptions {
  /** The server ends the transaction if the process sends nothing for this long. Default: `idleTimeoutMs`. */
  readonly idleMsMax: number;
}

/** Each kind of name is locked in its own namespace. The name of a `scope` is a number below 1,024. */
export type NameKind = 'key' | 'request' | 'scope';

export interface BusyWorkerRow {
  readonly worker: string | null;
  readonly busy: number;
  /** The queues of the leased jobs. */
  readonly queues: readonly string[];
  /** The time of the latest lease. */
  readonly leased_at_ms: number;
  readonly at_ms: number;
}

export interface ClaimRow extends FactColumns {
  /** A store can return these columns as one, which is null if all of them are. */
  readonly rare_facts?: RareFacts | null;
  readonly number: number;
  readonly queue_id: number;
  readonly priority: number;
  readonly attempts: number;
  /** The crashes since the last ordinary failure, including those before a redrive. Not read for a first attempt. */
  readonly crashes?: number | null;
  readonly token: number;
  readonly name: string;
  readonly payload_text: string | null;
  readonly payload_bytes: Uint8Array | null;
  readonly enqueued_at_ms: number;
  readonly backoff_name: string | null;
  readonly group_key?: string | null;
  readonly notice_tag?: string | null;
}

/** A queue that the `claim` statement leaves to the limited claim. */
export interface DeferredRow {
  readonly queue_id: number;
  readonly token: null;
}

export interface LocatedRow extends SuspensionColumns {
  readonly number: number;
  readonly queue: string;
  readonly state: JobState;
  readonly attempts?: number;
  /** Whether a suspended job holds a dedupe key. */
  readonly keyed?: boolean | null;
  /** The lease token that completed the job. */
  readonly token: number | null;
}

export interface AffectedRow extends NoticeFlag {
  readonly number: number;
  readonly queue_id: number;
  /** Set if the action ended a lease. */
  readonly token?: number | null;
}

export interface MetaRow {
  readonly store_id: string;
  readonly is_new: boolean;
  readonly at_ms: number;
  /** Identifies the database server, for dialects whose snapshots are only valid on one server. */
  readonly cluster?: string;
}

export interface EventRow {
  readonly id: number;
  readonly at_ms: number;
  readonly kind: string;
  readonly queue: string;
  readonly number: number | null;
  readonly name: string | null;
  readonly attempt: number | null;
  readonly worker: string | null;
  readonly error_class: string | null;
  readonly error_message: string | null;
  readonly actor: string | null;
  readonly count: number | null;
}
