import type { JobId, Total } from '../job.js';
import type { ActionOutcome } from '../job-selection.js';
import type { JobStep } from '../step.js';
import type { PayloadText, ServerTime } from './shared.js';

/** A step with its values, its errors and its mailbox key redacted. */
export interface ShownStep extends Omit<JobStep<PayloadText>, 'outcomes'> {
  /** Up to 20 of the jobs of a `spawn`, unsuccessful ones first. */
  readonly outcomes?: readonly {
    readonly jobId: JobId;
    readonly state: 'completed' | 'dead' | 'cancelled';
    readonly result?: PayloadText;
    readonly resultLost?: true;
    readonly error?: { readonly class: string; readonly message: string };
  }[];
  /** Counts all of its jobs. */
  readonly spawned?: { readonly total: number; readonly completed: number };
}

/** GET jobs/:id/steps?offset&limit, in the order in which the steps started */
export interface StepsResponse extends ServerTime {
  readonly steps: readonly ShownStep[];
  readonly total: number;
}

/** POST jobs/:id/messages (admin) */
export interface SendMessageBody {
  readonly name: string;
  /** JSON text, which is stored with the queue's codec. */
  readonly payload?: string;
  /** An unfinished `receive`. If it reads a key, the message is sent to that key. Default: send to the job's id. */
  readonly step?: string;
  readonly reason?: string;
  /** Makes the call safe to retry: the same user, id and message send nothing a second time. */
  readonly requestId?: string;
}

export interface SendMessageResponse extends ServerTime {
  readonly result: 'stored' | 'duplicate';
  /** Whether a step was waiting for this name. If not, the message is kept for a later one. */
  readonly isAwaited: boolean;
}

/** The step that an unfinished or dead job has reached. */
export interface CurrentStep
  extends Pick<JobStep, 'name' | 'kind' | 'state' | 'startedAtMs' | 'messages' | 'failures'> {}

/** GET queues/steps?queue: the queue's unfinished jobs by their current step, most jobs first */
export interface QueueStepsResponse extends ServerTime {
  readonly steps: readonly {
    readonly name: string;
    /** The unfinished jobs that `step:` selects. A job is at each of its parallel steps that wait for a retry. */
    readonly jobs: number;
    /** The other jobs that `step:` selects, counted among the queue's 200 newest dead jobs. */
    readonly dead: Total;
    /** Those whose step has failed at least once. */
    readonly failing: number;
    readonly oldest: { readonly jobId: JobId; readonly sinceMs: number };
  }[];
  /** False if the queue has too many jobs or step names, so that only some were counted. */
  readonly isComplete: boolean;
  /** The number of jobs that were read, if the queue has more. */
  readonly sampled?: number;
}

/**
 * Dead jobs whose retry replays a failure: a step's final error, the timeout of a `receive`, or spawned jobs that did
 * not complete. Such a job continues only if its handler copes with that, or if an admin retries the step itself.
 */
export interface FinalFailures {
  readonly total: number;
  /** Up to 10 of the jobs. */
  readonly sample: readonly { readonly jobId: JobId; readonly step: string }[];
}

/** The options of every retry. */
export interface RedriveOptions {
  /**
   * Also retries the stale jobs, which a retry of several jobs skips: those that have expired, those whose dedupe key a
   * newer job has had, and spawned jobs whose parent has continued without them.
   *
   * A debounced job is still skipped while another job with its key is unfinished, or is newer and dead.
   * @defaultValue `false`
   */
  readonly includeStale?: boolean;
  /**
   * Gives new attempts to a step whose final failure the handler has rethrown. Later steps are neither repeated nor
   * undone, so check that none has compensated for the failure. See docs/guides/steps.md#final-failures.
   *
   * It does the same in any spawned jobs that are retried with the job. In the admin API, it requires the admin role.
   * @defaultValue `false`
   */
  readonly resetFailedStep?: boolean;
}

export interface RedriveOutcome extends ActionOutcome {
  /**
   * The jobs whose retry will replay a failure, so that they will probably die again: their `total`, and a `sample` of
   * up to 10, each with `jobId` and `step`. They are still retried.
   *
   * With `resetFailedStep`, this includes a job in which the step that reports a failure has failed too, unless some
   * step has completed since the first failure.
   */
  readonly finalFailures?: FinalFailures;
  /**
   * `total` is the number of jobs that `resetFailedStep` applies to. `completedLater` names up to 100 steps that ran
   * after the failures, even if they failed too. Numbers in these names are replaced with `<id>`. Check the list for a
   * step that has compensated for the failure, such as a refund.
   */
  readonly resettable?: { readonly total: number; readonly completedLater: readonly string[] };
}

export type RetryFindings = Omit<RedriveOutcome, keyof ActionOutcome>;

/** POST jobs/:id/retry-from (admin): retries a dead job, and runs a recorded step and all later ones again */
export interface RetryFromBody {
  readonly step: string;
  /** Runs only this step again, which must have failed. All results and checkpoints are kept. */
  readonly only?: boolean;
  /** Changes nothing. */
  readonly preview?: boolean;
  /** The last of the job's `acts` that the sender has seen, or `null`. A preview ignores it. */
  readonly expected?: { readonly atMs: number } | null | undefined;
  readonly reason?: string;
}

export interface RetryFromResponse extends ServerTime {
  /** The steps that run again, in order. A step that contains the chosen one is among them. */
  readonly repeated: readonly Pick<JobStep, 'name' | 'kind' | 'state'>[];
  /** The number of steps that keep their results. */
  readonly kept: number;
  /** With `only`: the later steps that have run, any of which may have compensated for the failure. */
  readonly completedLater?: readonly string[];
  /** Present if the handler has rethrown the failure of a step that this retry does not run again. */
  readonly finalFailures?: FinalFailures;
}
