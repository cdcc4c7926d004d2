/**
 * Request and response types of the admin API under `<mount>/api/v1` (docs/reference/rest-api.md). Ids and sequence
 * numbers are strings, and times are epoch milliseconds.
 */

import type { DeadGroupFilter, ShownDeadGroup } from '../dead-group.js';
import type { FlowId, JobFlow } from '../flow.js';
import type { HistogramName, HistogramPoint } from '../histograms.js';
import type { Attempt, JobDetail, JobId, JobRow, JobState, LastAttempt, Total } from '../job.js';
import type { JobMeta, MetaOptions, OptionLevels } from '../job-meta.js';
import type { ActionOutcome, EraseOutcome, JobFilter, PageScan, SelectionPlan, StaleCounts } from '../job-selection.js';
import type { GroupLimits } from '../limits.js';
import type { QueuePause, QueueSummary, WorkerSummary } from '../queue-status.js';
import type { RetryLimit } from '../retry-limits.js';
import type { JobSchedule } from '../schedule.js';
import type { JobStep } from '../step.js';
import type { StoreReadOnly } from '../store-capabilities.js';
import type { StorageReport, StoreHealth, StoreMetrics } from '../store-report.js';
import type { AttentionItem } from './attention.js';
import type { BulkOperation, BulkTarget, SkipCounts, SkipReason } from './bulk.js';
import type { CancelledRun } from './cancelled-run.js';
import type { AdminRole, PayloadText, ServerTime } from './shared.js';
import type { CurrentStep, RedriveOptions, RedriveOutcome, RetryFindings, ShownStep } from './steps.js';
import type { WhyReason } from './why.js';

/** GET meta */
export interface MetaResponse extends ServerTime {
  readonly version: string;
  readonly role: AdminRole;
  readonly actor: string;
  /** Displayed as a badge, so that production is not mistaken for a test environment. */
  readonly environment?: { readonly label: string; readonly tone: 'neutral' | 'caution' | 'danger' };
  /** Present if there are several. `href` is relative to the page, and absent if the store is not served. */
  readonly stores?: readonly { readonly name: string; readonly current: boolean; readonly href?: string }[];
  /** What depends on the store, or on the application's options. */
  readonly features: {
    /** The routes under `workers`. False on the CLI's read-only view of a log. */
    readonly workers: boolean;
    /** GET latency. Only a log store has histograms. */
    readonly latency: boolean;
    /** Whether a job can be cloned ("Edit and retry" in the dashboard). Requires `allowClone`. */
    readonly clone: boolean;
    /** Whether jobs can be enqueued and imported. Requires `allowEnqueue`. */
    readonly enqueue: boolean;
  };
  /** Present if the store is read-only, in which case all actions are rejected. */
  readonly readOnly?: StoreReadOnly;
  /** The delay before a bulk removal starts. Aborting it within this time removes nothing. */
  readonly undoWindowMs: number;
}

/** Jobs per second over the last complete minute. */
export interface QueueRates {
  readonly enqueuedPerSecond: number;
  readonly completedPerSecond: number;
  readonly failedPerSecond: number;
}

/** GET overview. `queue` limits `queues` to that one, and `queues=false` leaves it empty. */
export interface OverviewResponse extends ServerTime {
  readonly health: StoreHealth;
  readonly queues: readonly (QueueSummary & { readonly rates: QueueRates })[];
  /** Sums over all queues. */
  readonly totals: {
    readonly counts: Readonly<Record<JobState, number>>;
    readonly retrying: number;
    readonly rates: QueueRates;
    readonly oldestReadyAtMs?: number;
    /** How many of the ready jobs are in paused queues. Absent if none is. */
    readonly pausedReady?: number;
  };
}

/** GET jobs: `JobFilter` with its payload field as `payloadPath` and `payloadValue`. */
export interface JobsQuery extends Omit<JobFilter, 'payload'> {
  /** A filter in the language of the dashboard's filter bar. Jobs must match it and the other parameters. */
  readonly q?: string;
  /** The IANA time zone of the dates in `q`. Default `UTC`. */
  readonly tz?: string;
  /** Adds `payloadPreview`, `payloadValues`, `durationMs` and `progress` to the rows. */
  readonly preview?: boolean;
  /**
   * Default `newest`. With `slowest`, a response has the slowest of the jobs that it scanned, and its `next` continues
   * the scan with older jobs. The caller keeps the slowest of all responses, and may raise `durationMinMs` as it goes.
   * `due` works in the same way for the scheduled jobs that are due first.
   */
  readonly sort?: 'newest' | 'slowest' | 'due';
  /** With `sort=due`, requests the next page: the `runAtMs` and `id` of the last job so far, joined by a colon. */
  readonly dueAfter?: string;
  readonly payloadPath?: string;
  readonly payloadValue?: string;
  /** Only jobs enqueued at least this long ago, by the server's clock. */
  readonly olderThanMs?: number;
  readonly limit?: number;
  readonly cursor?: string;
  readonly scanMax?: number;
}

/** A string, number, boolean or null of a redacted payload. A long path or text is shortened. */
export interface PayloadValue {
  /** As in a filter: `lines.0.sku`. Empty if the value is the whole payload. */
  readonly path: string;
  readonly text: string;
  /** The filter's `text` or `payload` matches this value. */
  readonly isMatch?: true;
}

export interface JobsResponse extends ServerTime {
  /** `payloadPreview` is the start of the redacted payload. Binary payloads and those above 64 KiB have none. */
  readonly rows: readonly (JobRow &
    LastAttempt & {
      readonly payloadPreview?: string;
      /** Accompanies `payloadPreview`: the value that the filter matches, and the first 12 others. */
      readonly payloadValues?: readonly PayloadValue[];
      readonly step?: CurrentStep;
      /** Present if `state:retrying` selects the job. */
      readonly retrying?: true;
    })[];
  /** Suggestions for unknown names that resemble known ones. */
  readonly warnings?: readonly string[];
  /**
   * The parsed query, with absolute times. Can be passed to a bulk plan as `selection.filter`. With `sort=slowest` it
   * always has a `durationMinMs`, so it does not select the running jobs that this order lists too.
   */
  readonly filter?: JobFilter;
  readonly next?: string;
  readonly total: Total;
  /** The progress of the search. Present if the filter uses more than state, queue and name. */
  readonly scan?: PageScan;
}

/** A job with its history, after redaction. */
export interface ShownJob
  extends Omit<JobDetail, 'payload' | 'result' | 'attemptLog' | 'meta' | 'levels' | 'runMeta'>,
    MetaOptions {
  /** `chunkSize` is that of the attempt's error. */
  readonly attemptLog: readonly (Attempt & { readonly chunkSize?: number })[];
  readonly payload: PayloadText;
  readonly result?: PayloadText;
  /**
   * Where each of the job's options was set. An option is absent if the job has no value for it or an operator has
   * changed it, and can be absent if release 0.5.0 or an earlier one stored the job.
   */
  readonly optionLevels: OptionLevels;
  /** Present if the job is dead although it had attempts left, because a limit ended its retries. */
  readonly retryLimit?: RetryLimit;
  /** Present if the job is running, and a crash in this attempt makes it dead by `maxCrashes`. */
  readonly isLastChance?: true;
  /** Present if `state:retrying` selects the job. */
  readonly retrying?: true;
  /** Present if a schedule enqueued the job. `queue` is the schedule's, even if the job was moved to another. */
  readonly schedule?: JobSchedule & { readonly queue: string };
  /** What the client of a gateway has sent with the job, if anything. */
  readonly gateway?: Pick<JobMeta, 'sqsDeduplicationId' | 'sqsTraceHeader' | 'beanstalkTtrSeconds'>;
}

/** GET jobs/:id. To download the complete payload or result, use GET jobs/:id/payload or GET jobs/:id/result. */
export interface JobResponse extends ServerTime {
  readonly job: ShownJob;
  /** Why the job is in its current state, most important reason first. Empty for a finished job. */
  readonly why: readonly WhyReason[];
  /** The step that the reason `waitsInStep` names. */
  readonly waitingStep?: ShownStep;
  /**
   * Present if other jobs, in any queue, died of this dead or retrying job's last error. The filter `errorFingerprint`
   * lists them, together with this job if it is dead.
   */
  readonly sameError?: { readonly fingerprint: string; readonly otherJobs: number };
  /** Present if the job belongs to a flow or batch that is still retained. */
  readonly flow?: JobFlow;
  /**
   * How the handler ended, if an operator cancelled the job while it was running. Only the process that ran the job
   * knows this, and only for its last 1,000 such jobs.
   */
  readonly cancelledRun?: CancelledRun;
  /** Sent to the job, or to a key that it waits on, and not received by any step. Oldest first. */
  readonly unreadMessages?: readonly { readonly name: string; readonly atMs: number }[];
  /**
   * When the job's steps ran, oldest first. Includes running steps that are not recorded yet. Limited to 20 steps with
   * callbacks and 10 waits: the unfinished ones, and then the longest.
   *
   * A step that has failed also has `runs`, which are its last 10 attempts, and `runMs`, which is its total running
   * time without backoffs. These two are not recorded while the job has more than 100 unfinished steps.
   */
  readonly stepTimes?: readonly (Pick<
    JobStep,
    'name' | 'kind' | 'state' | 'startedAtMs' | 'endedAtMs' | 'failures' | 'runs' | 'runMs'
  > & {
    /** The step's offset in GET jobs/:id/steps, once it is recorded. */
    readonly index?: number | undefined;
    /** The start of the call that follows `runs`, while it is running. */
    readonly runningSinceMs?: number | undefined;
  })[];
  /** Present if the job has recorded steps, which GET jobs/:id/steps lists, or if they could not be read. */
  readonly steps?: {
    readonly total: number;
    readonly isUnreadable?: true;
    /** Where a retry continues. */
    readonly resumes?: { readonly position: 'at' | 'after'; readonly step: string };
    /** The last failed step that a retry does not run again. */
    readonly finalFailure?: string;
    /** The step whose failure a retry of this dead job would replay. */
    readonly blockedAt?: string;
    /** The job is unfinished or dead, and has done part of its work, which a cancellation or deletion does not undo. */
    readonly isHalfDone?: true;
  };
  /** Present if the job has streamed output. Each response replaces the previous one, because a retry can change it. */
  readonly stream?: {
    /** The number of values in the whole stream. */
    readonly count: number;
    /**
     * The last 16 KiB, redacted. Strings and the text of `streamChat` are joined, and any other value is one line of
     * JSON. Absent if `redact` or `redactPaths` is set, because those rules cannot find a secret that spans several
     * values.
     */
    readonly text?: string;
    /** Present if there is earlier output than `text`. */
    readonly truncated?: true;
    /** Present if some of the job's output could not be stored or read. */
    readonly incomplete?: true;
  };
}

/** GET dead/groups?queue&name&errorClass&text&firstDeadFromMs&limit&cursor */
export interface DeadGroupsQuery extends DeadGroupFilter {
  readonly limit?: number;
  readonly cursor?: string;
}

export interface DeadGroupsResponse extends ServerTime {
  readonly groups: readonly ShownDeadGroup[];
  readonly next?: string;
  readonly total: Total;
}

/** GET attention?queue, most severe first */
export interface AttentionResponse extends ServerTime {
  /**
   * Up to 50 items of each kind. An item's `kind` is that of an alert, or one of the following, which raise no alert
   * and have no `severity`:
   * - `deadJobs`: there are dead jobs.
   * - `reopened`: the store failed and reopened.
   * - `retryingJobs`: a job has been failing for ten minutes.
   * - `skippingSchedules`: schedules skipped three or more ticks in a row.
   * - `undeclaredSchedules`: no running process declares these schedules any more.
   * - `unsafeDirectory`: the log is in a location that can lose jobs.
   *
   * An alert that no other item describes has the kind `firingAlert`, and its own kind in `alertKind`.
   */
  readonly items: readonly AttentionItem[];
  /** The total number of items, including those not listed. */
  readonly total: number;
  /** The number of items with each severity and without `partOf`, including those not listed. Absent if none exists. */
  readonly problems?: { readonly critical: number; readonly warning: number };
  /** The number of queues that may have further problems. Later requests examine them. Absent if none is left. */
  readonly unexaminedQueues?: number;
  /** Present if only the files of a log were read, which do not show whether its owner and workers respond. */
  readonly workersUnknown?: true;
}

/** GET workers */
export interface WorkersResponse extends ServerTime {
  readonly workers: readonly WorkerSummary[];
}

/** GET storage */
export interface StorageResponse extends ServerTime {
  readonly health: StoreHealth;
  readonly report: StorageReport;
  readonly metrics: StoreMetrics;
}

/**
 * GET latency?measure&stepMs&fromMs. Read the points with `histogramPercentile` and `histogramBucketRange` from
 * `@holdfast/contract/rules`.
 */
export interface LatencyQuery {
  readonly measure: HistogramName;
  /** 1000, 10000 or 60000. */
  readonly stepMs: number;
  readonly fromMs?: number;
}

export interface LatencyResponse extends ServerTime {
  readonly measure: HistogramName;
  readonly unit: 'microseconds' | 'records' | 'bytes';
  readonly stepMs: number;
  /** Oldest first. A missing interval means no data, not zero. */
  readonly points: readonly HistogramPoint[];
}

/** POST redrives (operator): jobs by id, or all dead jobs, optionally of one queue. */
export type RedrivesBody = JobActionBody &
  RedriveOptions &
  ({ readonly ids: readonly JobId[] } | { readonly allDead: { readonly queue?: string } });

export interface RedrivesResponse extends ServerTime {
  readonly outcome: RedriveOutcome;
}

/** POST erasures (admin): jobs in any state and queue, as by `Queue.erase`. */
export interface ErasuresBody extends JobActionBody {
  readonly ids: readonly JobId[];
}

export interface ErasuresResponse extends ServerTime {
  readonly outcome: EraseOutcome;
}

/** POST jobs/:id/actions/redrive, runNow, cancel (operator), remove (admin) */
export interface JobActionBody {
  readonly reason?: string;
}

/** The fields of every action that changes a job. */
export interface JobChangeBody extends JobActionBody {
  /** The last of the job's `acts` that the sender has seen, or `null`. A later one causes `CHANGED_MEANWHILE`. */
  readonly expected?: { readonly atMs: number } | null;
}

/** POST jobs/:id/actions/transfer (operator): moves the job to another queue. */
export interface TransferBody extends JobChangeBody {
  readonly queue: string;
  /** Allows a new queue whose name looks like a misspelling of an existing one. */
  readonly allowNewQueue?: boolean;
}

/** POST jobs/:id/actions/reschedule (operator) */
export interface RescheduleBody extends JobChangeBody {
  readonly runAtMs: number;
}

/** POST jobs/:id/actions/reprioritise (operator) */
export interface ReprioritiseBody extends JobChangeBody {
  readonly priority: number;
}

/**
 * The job after the action; absent if it was removed. If its state does not allow the action, the response is 409
 * `JOB_STATE`.
 */
export interface JobActionResponse extends ServerTime, RetryFindings {
  readonly job?: JobRow;
}

/** POST jobs/:id/actions/clone (admin, and only if the application allows it) */
export interface CloneBody extends JobActionBody {
  /** The new payload as text. Default: the original job's payload. */
  readonly payload?: string;
  /**
   * Makes the call safe to retry: the same user, id, job, payload and reason return the copy that the first call
   * created. 1 to 200 characters; a random UUID works well.
   */
  readonly requestId?: string;
}

export interface CloneResponse extends ServerTime {
  readonly id: JobId;
}

/** POST queues/pause (operator) */
export interface QueuePauseBody {
  readonly queue: string;
  /** Allows a new queue whose name looks like a misspelling of an existing one. */
  readonly allowNewQueue?: boolean;
  readonly forMs?: number;
  /** The pause that the sender has seen, or `null` for none. Any other is left as it is: `CHANGED_MEANWHILE`. */
  readonly expected?: { readonly sinceMs: number; readonly untilMs?: number; readonly actor: string } | null;
  readonly reason?: string;
}

export interface QueuePauseResponse extends ServerTime {
  readonly paused: QueuePause;
  /** Suggestions for unknown names that resemble known ones. */
  readonly warnings?: readonly string[];
}

/** POST queues/resume (operator) */
export interface QueueResumeBody {
  readonly queue: string;
  /** Allows a new queue whose name looks like a misspelling of an existing one. */
  readonly allowNewQueue?: boolean;
  /** The pause that the sender has seen, or `null` for none. Any other is left as it is: `CHANGED_MEANWHILE`. */
  readonly expected?: { readonly sinceMs: number; readonly untilMs?: number; readonly actor: string } | null;
  readonly reason?: string;
}

export interface QueueResumeResponse extends ServerTime {
  /** Whether the queue was paused before this call. */
  readonly resumed: boolean;
}

/** POST bulk/plans (viewer, because it changes nothing) */
export type BulkPlanBody = BulkTarget & Pick<TransferBody, 'allowNewQueue'>;

export interface BulkPlanResponse extends ServerTime {
  /** Pass this to POST bulk/operations. It is opaque and self-contained: the server stores nothing for a plan. */
  readonly planId: string;
  /** `queues` and `samples` cover only the eligible jobs. `matched` and `states` cover the whole selection. */
  readonly plan: Pick<SelectionPlan, 'matched' | 'states' | 'queues' | 'samples'> &
    RetryFindings & {
      /** The number of jobs that the operation changes if nothing else happens. */
      readonly eligible: number;
      /**
       * Present if counting stopped early: only the state of this many eligible jobs was checked, so the operation may
       * skip some of them.
       */
      readonly unchecked?: number;
      /** For `redrive` of several jobs: the stale ones, with or without `includeStale`. Absent if there are none. */
      readonly stale?: StaleCounts;
      /**
       * For `runNow`: the eligible jobs that are not retrying, and so would run early, with the first and the last of
       * their due times. Absent if there are none.
       */
      readonly neverFailed?: { readonly jobs: Total; readonly dueFromMs: number; readonly dueToMs: number };
      /** The jobs to cancel or delete that have done part of their steps. Absent if there are none. */
      readonly halfDone?: Total;
      /** The jobs that will be skipped, by their state or another reason. `stale` has the stale ones. */
      readonly ineligible: Readonly<Partial<Record<JobState | 'missing' | SkipReason, number>>>;
      readonly asOfMs: number;
      /** The plan is rejected after this time. */
      readonly expiresAtMs: number;
    };
}

/** POST bulk/operations (operator; admin for `remove`): 202 */
export interface BulkOperationBody {
  readonly planId: string;
  /** Jobs per second, from 1 to 10,000. Default 50. */
  readonly ratePerSecond?: number;
  /** Required for `remove`. */
  readonly reason?: string;
  /**
   * Makes the call safe to retry: the same user and id return the operation that the first call started. 1 to 200
   * characters; a random UUID works well.
   */
  readonly requestId?: string;
}

/** Also GET bulk/operations/:id, and POST bulk/operations/:id/pause, resume, abort. */
export interface BulkOperationResponse extends ServerTime {
  readonly operation: BulkOperation;
}

/** GET bulk/operations: the last 100 and all unfinished ones, newest first */
export interface BulkOperationsResponse extends ServerTime {
  readonly operations: readonly BulkOperation[];
}

/** An entry in the audit log of operator actions. */
export interface ActivityEntry {
  readonly id: string;
  readonly atMs: number;
  readonly actor: string;
  readonly role: AdminRole;
  readonly act: string;
  /** What the action was applied to. */
  readonly target: {
    readonly ids?: readonly JobId[];
    /** The total number of ids, if `ids` is truncated. */
    readonly idsCount?: number;
    readonly filter?: JobFilter;
    /** Up to 100 of the jobs that were excluded from `filter`. */
    readonly except?: readonly JobId[];
    /** The total number of excluded jobs. */
    readonly exceptCount?: number;
    /** The class and message pattern of the group that `filter.errorFingerprint` names. */
    readonly errorLabel?: string;
    readonly queue?: string;
    /** The key of a schedule of `queue`. */
    readonly schedule?: string;
    /** A group of `queue` or `limiter`. */
    readonly group?: string;
    readonly limiter?: string;
    readonly flow?: FlowId;
    /** The name of a message that was sent to the job. */
    readonly message?: string;
    /** The step from which the job was retried. */
    readonly step?: string;
    /** A retry was asked to run failed steps again. */
    readonly resetFailedStep?: true;
    /** A retry was asked to include stale jobs. */
    readonly includeStale?: true;
    /** The key of an alert. */
    readonly alert?: string;
    readonly operation?: string;
    /** The destination queue of a transfer. */
    readonly toQueue?: string;
    /** The time to which the jobs were rescheduled. */
    readonly runAtMs?: number;
    /** The priority that a bulk operation set. */
    readonly priority?: number;
  };
  readonly reason?: string;
  /** The request's `X-Holdfast-Action-Id` header, by which a client finds the outcome after a lost response. */
  readonly actionId?: string;
  /** `begun`: the action is in progress, or the server stopped before recording its outcome. */
  readonly status: 'begun' | 'done' | 'failed';
  readonly outcome?: Omit<ActionOutcome, 'skipped'> & { readonly skipped: SkipCounts };
  /** The bulk operation was aborted. `outcome` covers only the jobs that it had reached. */
  readonly aborted?: true;
  /** The override that was set, or `null` if it was cleared. */
  readonly limits?: GroupLimits | null;
  /** The id of the job that a clone created. */
  readonly cloned?: JobId;
  /** The number of spawned jobs that an erasure deleted with the target. */
  readonly spawned?: number;
  /** The error code if the action failed, or why a test alert was not delivered. */
  readonly error?: string;
  /** The action failed with an unknown outcome, so it may have been applied. */
  readonly uncertain?: boolean;
}

/** GET activity?limit&cursor, newest first */
export interface ActivityResponse extends ServerTime {
  readonly entries: readonly ActivityEntry[];
  readonly next?: string;
  /** The retention limits of the activity log. */
  readonly kept: { readonly ageMs: number; readonly count: number };
}

/**
 * GET events: server-sent events, each with an `id` for `Last-Event-ID`. `hello` is sent first. `resync` means that
 * events were missed and the client should refetch. `counts` is sent on change, at most once per second.
 */
export type ServerSentEvent =
  | { readonly event: 'hello'; readonly data: ServerTime & { readonly resumed: boolean } }
  | { readonly event: 'resync'; readonly data: ServerTime }
  | { readonly event: 'counts'; readonly data: OverviewResponse }
  | { readonly event: 'operation'; readonly data: BulkOperationResponse };
