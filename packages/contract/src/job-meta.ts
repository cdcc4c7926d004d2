/** What Holdfast records about a job for itself. Stores keep these facts without interpreting them. */
import type { RetryForOption } from './retry-limits.js';

/** The job options that only workers apply. They are stored in `JobMeta`, so a new one changes no store. */
export type MetaOptions = RetryForOption;

/** The options that a job can take from defaults. */
export type PresetOption = 'priority' | 'maxAttempts' | 'backoff' | 'timeoutMs' | keyof MetaOptions;

/**
 * Where the value of a job's option was set. See docs/guides/retries.md#precedence.
 * - `call`: in the call that created the job, or in its schedule.
 * - `queue`: in the `defaults` of its queue.
 * - `application`: in the `defaults` of `forRoot`.
 * - `builtIn`: nowhere.
 */
export type OptionLevel = 'call' | 'queue' | 'application' | 'builtIn';

export type OptionLevels = { readonly [Option in PresetOption]?: OptionLevel };

/** Set with a job, and replaced with it. A store keeps the whole JSON object, including keys that it does not know. */
export interface JobMeta extends MetaOptions {
  /** The levels that `NewJob.levels` does not hold. */
  readonly levels?: OptionLevels;
  /** The expiry, which a store forgets at the job's first start. */
  readonly expiresInMs?: number;
  /** Set if `richCodec` wrote the payload. */
  readonly codec?: 'rich';
  /** The key of the schedule that enqueued the job, and the time of the tick. */
  readonly schedule?: { readonly key: string; readonly tickAtMs: number };
  /** Identifies the schedule of a tick, even among those with its key in other stores. A manual run has none. */
  readonly scheduleId?: string;
  /** The types of an SQS message's attributes other than `String`, as a query string. */
  readonly sqsTypes?: string;
  readonly sqsTraceHeader?: string;
  readonly sqsDeduplicationId?: string;
  /** The time to run that a beanstalkd client gave the job. */
  readonly beanstalkTtrSeconds?: number;
}

/**
 * What workers have recorded about a job's runs. A store keeps the whole JSON object until a later note replaces it, or
 * the job is redriven, replaced or deleted. A clone starts without it.
 */
export interface RunMeta {
  /** Present if a worker applies another `maxAttempts` than the job's. Stores apply it. */
  readonly attemptLimit?: {
    /** See `attemptLimitOf`. */
    readonly maxAttempts: number | null;
    readonly level: OptionLevel;
    /** The job's own value, which an export keeps. */
    readonly enqueued: number | null;
  };
  /** The stored size of the job's steps. Stores count it toward the `bytes` of retention: see `entryBytesOf`. */
  readonly stepBytes?: number;
  /** The stored size of the job's stream, which counts in the same way. */
  readonly streamBytes?: number;
  /** The latest attempt whose progress restored the built-in attempts, and how often that has happened. */
  readonly restored?: { readonly attempt: number; readonly count: number };
  /** The latest repeated delivery to a gateway's client. The built-in attempts count from there. */
  readonly clientAttempt?: number;
  /** With `retryForMs`: how many of the built-in attempts the job had used at its latest failure. */
  readonly usedAttempts?: number;
  /** The latest attempt after a crash that saved a checkpoint or completed a step. */
  readonly progressAttempt?: number;
  /** The latest attempt after a crash that ran its handler and was released. */
  readonly recoveredAttempt?: number;
  /** The attempt whose crash can be blamed on the job, and so makes it dead by `maxCrashes`. */
  readonly lastChanceAttempt?: number;
  /** Set if the job has an expiry and its handler has thrown `Snooze`. The expiry then no longer limits its retries. */
  readonly hasSnoozed?: true;
  /** An attempt that was running past the job's expiry when a shutdown released it. It may start again. */
  readonly interruptedAttempt?: number;
  /** The time from which a job that has failed in a chunk runs alone, because a deadline is near. */
  readonly aloneFromMs?: number;
  /**
   * The only fact that a store writes itself. When it deletes a completed job, it sets this on each older dead job with
   * the same queue and dedupe key.
   */
  readonly superseded?: true;
  /** Present while the job's flow keeps its handler from starting. */
  readonly postponed?: {
    readonly attempt: number;
    /** How often in a row. */
    readonly count: number;
    /** Whether the job had started before. Absent if its history could not be read. */
    readonly hadStarted?: boolean;
  };
}
