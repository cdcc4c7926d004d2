import type { JobState } from '@holdfast/contract';
import type { IdRange } from '@holdfast/contract/rules';
import type { EndRow } from './end-row.js';
import type { Count } from './rows/counts.js';
import type { ExpiryRow, JobDetailRow, StoredJobRow, StoredLeaseRow } from './rows/job-rows.js';
import type {
  CompletedLease,
  ExtendedLease,
  FailedLease,
  LeaseKey,
  LeaseLockRow,
  ReleasedLease,
  SettledRow,
} from './rows/lease-rows.js';
import type { PauseRow, QueueRow } from './rows/queue-rows.js';

/**
 * Everything that the store asks of its database, by name: what goes with it, and what a row of the answer is. Each is one step that happens as a whole or
 * not at all, at one moment of the database's clock. How, every database says for itself: in one statement, or in several of one transaction.
 */
export interface Statements {
  /** Stores jobs and answers them in order, with growing numbers. */
  enqueue: StatementSignature<[jobs: readonly NewJobRow[]], EnqueuedRow>;
  /** The same for jobs of which some take keys. The keys are locked. */
  enqueueKeyed: StatementSignature<[jobs: readonly NewJobRow[]], EnqueuedRow>;
  /** A waiting job becomes another one under its number. Nothing is answered if it is not waiting any more. */
  replace: StatementSignature<[jobs: readonly [NewJobRow], number: number], EnqueuedRow>;
  /** Of these jobs those that wait and have their keys, held until the end of the transaction. */
  holdWaiting: StatementSignature<[numbers: readonly number[]], EnqueuedRow>;
  /** A copy of a job; with a payload of its own where a size is given. */
  clone: StatementSignature<
    [
      number: number,
      payloadText: string | null,
      payloadBytes: Uint8Array | null,
      payloadSize: number | null,
      actor: string,
      reason: string | null,
    ],
    AffectedRow
  >;
  /** Locks names of one kind until the end of the transaction, in an order that all share. */
  lockNames: StatementSignature<[kind: NameKind, names: readonly string[]], object>;
  /** Live jobs that take these keys, by number, and where they are. */
  keyHolders: StatementSignature<[keys: readonly KeyRow[]], KeyHolderRow>;
  /** Completed jobs whose keys are taken still. */
  keyWindows: StatementSignature<[keys: readonly KeyRow[]], Omit<KeyHolderRow, 'state'>>;
  findRequest: StatementSignature<
    [id: string, keptMs: number],
    { readonly fingerprint: string; readonly answer: string }
  >;
  keepRequest: StatementSignature<[id: string, fingerprint: string, jobs: number, answer: string], object>;

  /** Leases ready jobs, in their order. What another claim is taking at this moment is skipped. */
  claim: StatementSignature<
    [queueIds: readonly number[], names: readonly string[] | null, limit: number, leaseMs: number, worker: string],
    ClaimRow
  >;
  /** These take each lease once, and answer the ones that are live. */
  ack: StatementSignature<[leases: readonly CompletedLease[]], SettledRow>;
  fail: StatementSignature<[leases: readonly FailedLease[], outcome: 'failed' | 'leaseExpired'], SettledRow>;
  release: StatementSignature<[leases: readonly ReleasedLease[]], SettledRow>;
  /** Waits for no lock. */
  extend: StatementSignature<[leases: readonly ExtendedLease[]], LeaseLockRow & { readonly worker: string }>;
  /** Of these leases the live ones. Those that nobody else has locked are held until the end of the transaction. */
  holdLeases: StatementSignature<[leases: readonly LeaseKey[]], LeaseLockRow>;
  /** Of these locked leases the ones to wait for: none that is being acked, and all that stay or that a sweep is ending. */
  leasesToAwait: StatementSignature<[leases: readonly LeaseKey[]], LeaseKey>;
  /** Where jobs are. */
  locate: StatementSignature<[numbers: readonly number[]], LocatedRow>;
  /** These leases with the notes of all attempts of their jobs by token. */
  notedLeases: StatementSignature<
    [leases: readonly LeaseKey[]],
    LeaseKey & { readonly notes: readonly AttemptNoteRow[] | null }
  >;
  keepNotes: StatementSignature<[notes: readonly NoteRow[]], object>;

  /** Acts answer the jobs that they changed: those whose state allows it and, where a snapshot is given, that have not changed since. */
  cancel: StatementSignature<ActionValues, AffectedRow>;
  redrive: StatementSignature<ActionValues, AffectedRow>;
  runNow: StatementSignature<ActionValues, AffectedRow>;
  reprioritise: StatementSignature<[...ActionValues, priority: number], AffectedRow>;
  /** To another queue. Those that are there already are left alone. */
  transfer: StatementSignature<[...ActionValues, queueId: number], AffectedRow>;
  remove: StatementSignature<[numbers: readonly number[], snapshot: string | null], AffectedRow>;
  /**
   * By retention: deletes and counts those of these jobs that are still in this state. Skips jobs that are locked or
   * awaited, or that ended less than `minAgeMs` ago.
   */
  forget: StatementSignature<
    [numbers: readonly number[], state: JobState, minAgeMs: number | null],
    { readonly count: number }
  >;
  /** Cancels jobs that nobody started in time, the first ones first. */
  expireJobs: StatementSignature<[limit: number], AffectedRow>;

  /** Protects jobs from retention for a process that waits for them, or renews that protection. */
  holdAwaited: StatementSignature<[numbers: readonly number[], processId: number, forMs: number], object>;
  releaseAwaited: StatementSignature<[numbers: readonly number[], processId: number], object>;
  /** Those of these jobs that have ended, with their result or the error of their last attempt. */
  ends: StatementSignature<[numbers: readonly number[]], EndRow>;

  /** What the database shows at this moment: see `asOfText`. */
  snapshot: StatementSignature<[], { readonly snapshot: string }>;
  /** Whether the end of a snapshot has come. */
  hasBeen: StatementSignature<[end: string], { readonly has_been: boolean }>;
  /** How many jobs are in each state of each queue, or of one, and the snapshot for which that holds. */
  plannedCounts: StatementSignature<
    [queueId: number | null],
    {
      readonly snapshot: string;
      readonly counts: readonly (readonly [queue: string, state: JobState, count: number])[] | null;
    }
  >;

  /** Kinds of errors of dead jobs by queue (without one, of all but Holdfast's own) and name. */
  deaths: StatementSignature<[queueId: number | null, name: string | null, errorClass: string | null], DeadGroupRow>;
  /** The latest dead jobs of each kind, in these queues. */
  deathSamples: StatementSignature<
    [fingerprints: readonly string[], queueIds: readonly number[], name: string | null, limit: number],
    { readonly fingerprint: string; readonly number: number }
  >;
  /** Kinds of which no job is left. */
  forgetDeaths: StatementSignature<[], BatchRow>;
  /** What a process tells of its workers; those of processes that have told nothing for so long are forgotten. */
  tellWorkers: StatementSignature<[processId: number, workers: string, forgottenMs: number], object>;
  /** What all other processes have told. */
  crews: StatementSignature<[processId: number], { readonly workers: string; readonly told_at_ms: number }>;
  /** Who has jobs leased, and how many; and the time, with nobody. */
  busyWorkers: StatementSignature<[], BusyWorkerRow>;

  detail: StatementSignature<[number: number], JobDetailRow>;
  /**
   * Jobs of a place in order of their enqueue, newest first, below a number; with text and binary payloads if wanted.
   */
  page: StatementSignature<
    [place: JobScope, below: number | null, limit: number, withPayload: boolean, withBytes?: boolean],
    SearchRow
  >;
  /** How many jobs a place has, counted no further than a limit. */
  count: StatementSignature<[place: JobScope, limit: number], { readonly count: number }>;
  countByQueue: StatementSignature<
    [place: JobScope & { readonly state: JobState }],
    { readonly queue: string; readonly count: number }
  >;
  /** All jobs of a place, oldest first. */
  numbers: StatementSignature<[place: JobScope & { readonly state: JobState }], { readonly number: number }>;
  leases: StatementSignature<[limit: number], StoredLeaseRow>;
  leaseExpiries: StatementSignature<[after: number, limit: number], ExpiryRow>;
  /** Of these names, or of all. */
  queues: StatementSignature<[names: readonly string[] | null], QueueRow>;
  totals: StatementSignature<[], Readonly<Record<Extract<Count, `total_${string}`>, number>>>;
  queueIds: StatementSignature<[names: readonly string[]], { readonly id: number; readonly name: string }>;
  addQueues: StatementSignature<[names: readonly string[]], object>;
  pause: StatementSignature<[queueId: number, forMs: number | null, actor: string, reason: string | null], PauseRow>;
  /** Answers a row where the queue was paused. */
  resume: StatementSignature<[queue: string, actor: string], object>;

  /** What is due, and when: a quick look at indexes and at small tables. */
  look: StatementSignature<[], DueWorkRow>;
  /** Makes jobs ready whose time has come. A job that is too old to start is left to its expiry. */
  promote: StatementSignature<[limit: number], { readonly queue_id: number; readonly count: number }>;
  /** Leases whose time is over, held until the end of the transaction. */
  overdueLeases: StatementSignature<[limit: number], OverdueRow>;
  /** Adds up a piece of the ledger. */
  fold: StatementSignature<[], BatchRow>;
  /** A piece of what a database has to do beside that after changes, so that what it keeps of them does not grow: see there. */
  catchUp: StatementSignature<[], BatchRow>;
  /** Jobs that came to an end, by queue and state: when the first of them ended. */
  endedHeads: StatementSignature<[], OldestEndedRow>;
  /** The oldest of them that are more than are kept. */
  beyondCount: StatementSignature<
    [queueId: number, state: JobState, count: number, limit: number],
    { readonly number: number }
  >;
  beyondAge: StatementSignature<
    [queueId: number, state: JobState, ageMs: number, grainMs: number, limit: number],
    { readonly number: number }
  >;
  beyondBytes: StatementSignature<
    [queueId: number, state: JobState, bytes: number, limit: number],
    { readonly number: number }
  >;
  /** This and the following each delete a piece, and never wait for a row: a caller's transaction may hold it for long. */
  forgetEvents: StatementSignature<[keptMs: number], BatchRow>;
  forgetLeaseExpiries: StatementSignature<[kept: number], BatchRow>;
  forgetThroughput: StatementSignature<[steps: number], BatchRow>;
  forgetAwaited: StatementSignature<[], BatchRow>;
  forgetWindows: StatementSignature<[], BatchRow>;
  forgetRequests: StatementSignature<[keptMs: number, kept: number, jobsKept: number], BatchRow>;

  /** Only the first to open the store finds that nobody had. */
  meta: StatementSignature<[], MetaRow>;
  nextProcess: StatementSignature<[], { readonly id: number }>;
  time: StatementSignature<[], { readonly at_ms: number }>;
  /** `null` for a value that the server does not disclose. */
  storage: StatementSignature<[], { readonly bytes: number | null; readonly log_place: string | null }>;
  /** Whoever listens says so again and again. */
  listenOn: StatementSignature<[forMs: number], object>;
  lastEvent: StatementSignature<[], { readonly id: number }>;
  /** Events behind a place that were not seen. */
  events: StatementSignature<[after: number, seen: readonly number[], limit: number], EventRow>;
}

export type ActionValues = [numbers: readonly number[], snapshot: string | null, actor: string, reason: string | null];

export interface StatementSignature<Values extends readonly unknown[], Row> {
  readonly values: Values;
  readonly row: Row;
}

export type StatementName = keyof Statements;

/** Asks the database: each time by itself, or all in one transaction. */
export interface Queries {
  run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]>;
}

export interface SqlDatabase extends Queries {
  /** Several questions; none of them changes anything if one fails or the work throws. The work is done again where the database asks for it. */
  transaction<Answer>(work: (queries: Queries) => Promise<Answer>): Promise<Answer>;
}

/** A key of jobs is none of the requests of the same text. */
export type NameKind = 'key' | 'request';

/** Where jobs are looked for: in all places, or in some. Without a queue, in all but Holdfast's own. */
export interface JobScope {
  readonly state?: JobState;
  readonly queueId?: number;
  readonly name?: string;
  /** Dead jobs of one kind of error. */
  readonly errorFingerprint?: string;
  /** A snapshot: only jobs that have not changed since. */
  readonly since?: string;
  /** Only these job numbers. Ignoring it makes a lookup by id slower, but not wrong. */
  readonly numbers?: IdRange;
}

/** A job that was looked for. */
export interface SearchRow extends StoredJobRow {
  readonly payload_text?: string | null;
  readonly payload_bytes?: Uint8Array | null;
}

export interface BusyWorkerRow {
  readonly worker: string | null;
  readonly busy: number;
  /** Of these jobs. */
  readonly queues: readonly string[];
  /** The last of them. */
  readonly leased_at_ms: number;
  readonly at_ms: number;
}

export interface NewJobRow {
  readonly queue_id: number;
  readonly name: string;
  readonly priority: number;
  readonly max_attempts: number | null;
  readonly backoff_base_ms: number;
  readonly backoff_max_ms: number;
  readonly backoff_doubles: boolean;
  readonly backoff_jitter: string;
  readonly backoff_name: string | null;
  readonly payload_text: string | null;
  readonly payload_bytes: Uint8Array | null;
  readonly payload_size: number;
  readonly delay_ms: number;
  /** A time that has passed means now. */
  readonly starts_at_ms: number | null;
  readonly expires_in_ms: number | null;
  readonly headers: string | null;
  readonly timeout_ms: number | null;
  readonly dedupe_key: string | null;
  readonly key_for_ms: number | null;
}

export interface EnqueuedRow {
  readonly number: number;
  readonly queue_id: number;
  /** Until it can start. */
  readonly waits_ms: number;
}

export interface KeyRow {
  readonly queue_id: number;
  readonly key: string;
}

export interface KeyHolderRow extends KeyRow {
  readonly number: number;
  readonly state: JobState;
}

export interface ClaimRow {
  readonly number: number;
  readonly queue_id: number;
  readonly priority: number;
  readonly attempts: number;
  readonly token: number;
  readonly name: string;
  readonly max_attempts: number | null;
  readonly payload_text: string | null;
  readonly payload_bytes: Uint8Array | null;
  readonly headers: string | null;
  readonly timeout_ms: number | null;
  readonly enqueued_at_ms: number;
  readonly backoff_name: string | null;
}

export interface LocatedRow {
  readonly number: number;
  readonly queue: string;
  readonly state: JobState;
  /** With which a completed job was completed. */
  readonly token: number | null;
}

/** What is kept of one attempt. */
export interface AttemptNoteRow {
  readonly token: number;
  readonly progress: string | null;
  readonly lines: string | null;
  readonly dropped_lines: number;
}

export interface NoteRow extends AttemptNoteRow {
  readonly number: number;
}

/** Dead jobs of one kind of error, queue and name. */
export interface DeadGroupRow {
  readonly fingerprint: string;
  readonly queue_id: number;
  readonly queue: string;
  readonly name: string;
  readonly count: number;
  readonly error_class: string | null;
  readonly message: string | null;
  readonly frame: string | null;
  readonly first_at_ms: number;
  readonly last_at_ms: number;
}

export interface AffectedRow {
  readonly number: number;
  readonly queue_id: number;
  /** Of a lease that the act ended. */
  readonly token?: number | null;
}

/** Whether there may be another piece of the same. */
export interface BatchRow {
  readonly more: boolean;
}

export interface DueWorkRow {
  readonly at_ms: number;
  readonly due_in_ms: number | null;
  readonly lease_ends_in_ms: number | null;
  readonly job_expires_in_ms: number | null;
  readonly to_fold: boolean;
  /** Where there can be something to catch up with though nothing is to fold. */
  readonly to_catch_up?: boolean;
}

export interface OverdueRow extends LeaseKey {
  readonly worker: string;
  readonly lease_ms: number;
  readonly late_ms: number;
}

export interface OldestEndedRow {
  readonly queue_id: number;
  readonly name: string;
  readonly state: 'completed' | 'cancelled' | 'dead';
  readonly ended_at_ms: number;
  readonly at_ms: number;
}

export interface MetaRow {
  readonly store_id: string;
  readonly last_expiry: number;
  readonly is_new: boolean;
  readonly at_ms: number;
  /** The number of the database server that snapshots are of, where they mean nothing on another one. */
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
