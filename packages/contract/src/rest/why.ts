import type { JobFlow } from '../flow.js';
import type { JobId, JobState, Total } from '../job.js';
import type { JobError } from '../job-error.js';
import type { LimitReason } from '../limits.js';
import type { JobStep } from '../step.js';

/** An unfinished job that has failed, or whose step has. Its retry is scheduled, ready or running. */
export interface FailingJob {
  readonly id: JobId;
  readonly name: string;
  /** Present if a step is being retried. `failures` and `error` are then those of the step. */
  readonly step?: string;
  /** The number of attempts that have failed. */
  readonly failures: number;
  /** The last error, redacted and summarized in one line. */
  readonly error: Pick<JobError, 'class' | 'message'>;
  readonly state: Extract<JobState, 'scheduled' | 'ready' | 'leased'>;
  /** When the retry is due. Present while the job is scheduled. */
  readonly retryAtMs?: number;
  /** Only for a schedule: its job that waits for this one, having spawned it directly or through others. */
  readonly ancestorId?: JobId;
}

export interface WaitsForFailingJob {
  /** Present if this waits for a job that is failing. If there are several, it is one of them. */
  readonly failing?: FailingJob;
}

export interface MayBeRetrying {
  /** Present if the job is scheduled for its own retry, or for that of a step. */
  readonly retrying?: true;
}

/**
 * A reason why a job is not running or, for `leased`, the details of its current attempt. Each is explained at its
 * `kind`, because only the comments of fields reach the OpenAPI document.
 */
export type WhyReason =
  | {
      /** The store is unavailable, so no job can be claimed. */
      readonly kind: 'storeDown';
      readonly status: 'opening' | 'failed' | 'closed';
      readonly detail?: string;
    }
  | {
      /** `actor` has paused the job's queue. */
      readonly kind: 'queuePaused';
      readonly actor: string;
      readonly reason?: string;
      readonly sinceMs: number;
      /** Absent for an indefinite pause. */
      readonly untilMs?: number;
    }
  | Exclude<LimitReason, { readonly kind: 'behindInGroup' }>
  | (Extract<LimitReason, { readonly kind: 'behindInGroup' }> & WaitsForFailingJob)
  | ({
      /**
       * A debounced job waits for the end of `jobId`, which has the same dedupe key and was running when this job was
       * enqueued.
       */
      readonly kind: 'followsJob';
      readonly jobId: JobId;
    } & WaitsForFailingJob)
  | ({
      /** The job waits for other jobs of its flow. A batch's callback also waits for the batch to be sealed. */
      readonly kind: 'waitsForDependencies';
      readonly sealByMs?: number;
      /** The number of unfinished jobs that it depends on directly. `jobs` has up to ten of them. */
      readonly total: Total;
      readonly jobs: readonly (NonNullable<JobFlow['waitsFor']>['jobs'][number] & MayBeRetrying)[];
    } & WaitsForFailingJob)
  | ({
      /** A step waits for a time, a message, spawned jobs or its own next attempt. A `spawn` has no `untilMs`. */
      readonly kind: 'waitsInStep';
      readonly step: string;
      readonly stepKind: JobStep['kind'];
      readonly untilMs?: number;
    } & WaitsForFailingJob)
  | {
      /** The job is delayed until `dueAtMs`. */
      readonly kind: 'notDue';
      readonly dueAtMs: number;
    }
  | {
      /** The job was due at `dueAtMs`, but no process has made it ready. See `QueueSummary.overdue`. */
      readonly kind: 'overdue';
      readonly dueAtMs: number;
    }
  | {
      /** An attempt failed, and the retry is due at `dueAtMs`. */
      readonly kind: 'retry';
      readonly attempts: number;
      readonly maxAttempts: number | null;
      readonly dueAtMs: number;
      readonly error?: { readonly class: string; readonly message: string };
    }
  | {
      /** No recently active worker handles the job's queue and name. */
      readonly kind: 'noHandler';
      /** The number of workers that claim other names in the queue. */
      readonly queueWorkers: number;
      /** The number of workers that could run the job, but are inactive because they are paused. */
      readonly pausedWorkers?: number;
    }
  | {
      /**
       * All `workers` that could run the job have a concurrency of 0. When they have been idle for a minute, the reason
       * becomes `noHandler`.
       */
      readonly kind: 'workersPaused';
      readonly workers: number;
    }
  | {
      /** Only the files of a log were read, and they do not show whether a worker could run the job. */
      readonly kind: 'workersUnknown';
    }
  | {
      /** All workers that could run the job were at full concurrency at their last claim. */
      readonly kind: 'workersBusy';
      readonly workers: number;
      readonly busy: number;
    }
  | {
      /**
       * Some `workers` have reached their `concurrency` for the job's name, which is given in total. Any other workers
       * are busy.
       */
      readonly kind: 'nameConcurrencyFull';
      readonly workers: number;
      readonly concurrency: number;
    }
  | {
      /** Other ready `jobs` in the queue are ahead of this one. */
      readonly kind: 'behind';
      readonly jobs: Total;
    }
  | {
      /** The job waits for its group's turn. In a queue with groups, this reason replaces `behind` and `next`. */
      readonly kind: 'awaitsTurn';
    }
  | {
      /** The next claim will take this job. */
      readonly kind: 'next';
    }
  | {
      /** The job is running on `worker`. */
      readonly kind: 'leased';
      readonly worker: string;
      readonly sinceMs: number;
      readonly attempt: number;
      /** The time since the lease was granted or last extended. */
      readonly heartbeatAgeMs: number;
      readonly remainingMs: number;
      /** The job's next state if the lease expires. With `isLastChance`, it is dead once a worker claims it again. */
      readonly then: Extract<JobState, 'scheduled' | 'dead'>;
    };
