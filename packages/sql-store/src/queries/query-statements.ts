import type { DeadGroup, JobState } from '@holdfast/contract';
import type { IdRange } from '@holdfast/contract/internal';
import type { Count } from '../rows/counts.js';
import type { StoredErrorColumns } from '../rows/error-columns.js';
import type { FactColumns } from '../rows/job-facts.js';
import type { ContentRow, ExpiryRow, JobDetailRow, StoredJobRow, StoredLeaseRow } from '../rows/job-rows.js';
import type { QueueRow } from '../rows/queue-rows.js';
import type { StatementSignature } from '../statement-signature.js';

/** The part of `Statements` that lists and counts jobs, leases and queues. None of these statements writes. */
export interface QueryStatements {
  detail: StatementSignature<[number: number], JobDetailRow & { readonly queue_id: number }>;
  /** Those of the jobs that have finished. */
  endedJobs: StatementSignature<[numbers: readonly number[]], EndedJobRow>;
  /** The payloads and facts of finished jobs. */
  endedContents: StatementSignature<[numbers: readonly number[]], ContentRow>;
  /**
   * A page of the jobs numbered below `below`, newest first, optionally with the columns of `SearchRow`. A payload of
   * more than `payloadBytesMax` may be null.
   */
  page: StatementSignature<
    [
      scope: JobScope,
      below: number | null,
      limit: number,
      withPayload: boolean,
      withBytes?: boolean,
      withRelations?: boolean,
      payloadBytesMax?: number | undefined,
    ],
    SearchRow
  >;
  /** Counts the jobs in scope, up to `limit`. */
  count: StatementSignature<[scope: JobScope, limit: number], { readonly count: number }>;
  countByQueue: StatementSignature<
    [scope: JobScope & { readonly state: JobState }],
    { readonly queue: string; readonly count: number }
  >;
  /** All jobs in scope, oldest first. */
  numbers: StatementSignature<[scope: JobScope & { readonly state: JobState }], { readonly number: number }>;
  leases: StatementSignature<[limit: number], StoredLeaseRow>;
  leaseExpiries: StatementSignature<[limit: number], ExpiryRow>;
  /** Summaries of the named queues, or of all if `names` is null. */
  queues: StatementSignature<[names: readonly string[] | null], QueueRow>;
  /** Groups the `limit` earliest of the scheduled jobs that have been due for `lateMs` by their queue. */
  overdueJobs: StatementSignature<
    [lateMs: number, limit: number],
    Readonly<Record<'queue_id' | 'count' | 'since_ms', number>>
  >;
  totals: StatementSignature<[], Readonly<Record<Extract<Count, `total_${string}`>, number>>>;

  /**
   * Dead jobs grouped by fingerprint, queue and name. A null `queueId` means all queues except internal ones. A dialect
   * that applies `page` returns one `WholeGroupRow` for each group instead. Ignoring it is slower, but not wrong.
   */
  deaths: StatementSignature<
    [queueId: number | null, name: string | null, errorClass: string | null, page?: DeathsPage],
    DeadGroupRow | WholeGroupRow
  >;
  /**
   * The latest dead jobs of each fingerprint in these queues. A dialect that returns whole groups may get no queues,
   * which means all except internal ones.
   */
  deathSamples: StatementSignature<
    [fingerprints: readonly string[], queueIds: readonly number[], name: string | null, limit: number],
    { readonly fingerprint: string; readonly number: number }
  >;
}

/** The conditions that a dialect evaluates in SQL. Without `queueId`, all queues except internal ones match. */
export interface JobScope {
  readonly state?: JobState;
  readonly queueId?: number;
  readonly name?: string;
  /** Only dead jobs with this error fingerprint. */
  readonly errorFingerprint?: string;
  /** Only jobs that have not changed since this snapshot. */
  readonly since?: string;
  /** Only these job numbers. Ignoring it makes a lookup by id slower, but not wrong. */
  readonly numbers?: IdRange;
  /** Only these jobs, which are looked up one by one. Set only for `page`, in a dialect with `BatchReads`. */
  readonly among?: readonly number[];
  /** Adds `duration_ms` to the rows of `page`. Set only in a dialect with `BatchReads`. */
  readonly withDuration?: boolean;
  /** Only jobs of this flow. Ignoring it makes a search slower, but not wrong. */
  readonly flow?: string;
  /**
   * Only the jobs that meet these conditions, among the first `scanMax` outside `exceptGroups`. Ready jobs are taken in
   * the order of claims, plus those of each priority in `OLDEST_SEARCH`, and others newest first. Set only for `page`,
   * with a queue and a state, in a dialect with `BatchReads`.
   */
  readonly examples?: {
    readonly scanMax: number;
    readonly exceptGroups: readonly string[];
    readonly dueByMs: number;
    readonly enqueuedBeforeMs: number;
    readonly attemptsMin: number;
  };
}

/**
 * Where the oldest ready job of a queue is sought, because no index orders ready jobs by age: among the first `jobs`
 * of the queue, and the first `jobsPerPriority` of each of its least urgent `priorities`. The first job of a priority
 * is not enough, because a retried job gets its old place back.
 */
export const OLDEST_SEARCH = { jobs: 10_000, priorities: 32, jobsPerPriority: 100 } as const;

/** If at most this many jobs have a name, a page looks up all of them instead of scanning for them. */
export const RARE_NAME_JOBS_MAX = 5000;

export type EndedJobRow = StoredJobRow & Pick<StoredErrorColumns, 'error_details'>;

/** A row of the `page` statement. */
export interface SearchRow extends StoredJobRow, Partial<Omit<FactColumns, keyof StoredJobRow>> {
  readonly payload_text?: string | null;
  readonly payload_bytes?: Uint8Array | null;
  /** This, the next one and the `FactColumns` are selected by `withRelations`. */
  readonly last_worker?: string | null;
  readonly dedupe_key?: string | null;
  /** See `LastAttempt.durationMs`. */
  readonly duration_ms?: number | null;
}

/** The dead jobs of one fingerprint, queue and name. */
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

/** Selects groups of dead jobs, ordered by descending count and then by fingerprint. */
export interface DeathsPage {
  readonly fingerprints?: readonly string[] | undefined;
  /** The `TextSieve.patterns` for `Class: message frame`. */
  readonly patterns?: readonly string[] | undefined;
  readonly firstDeadFromMs?: number;
  readonly lastDeadFromMs?: number;
  readonly after?: Pick<DeadGroup, 'count' | 'fingerprint'> | undefined;
  readonly limit?: number;
}

/** The dead jobs of one fingerprint, with their largest `planQueuesMax` queues and names in any order. */
export interface WholeGroupRow
  extends Omit<DeadGroupRow, 'queue_id' | 'queue' | 'name'>,
    Pick<DeadGroup, 'queues' | 'names'> {
  /** The number of groups, regardless of `after` and `limit`. */
  readonly total: number;
}
