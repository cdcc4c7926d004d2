import { checkOptions, optionsOf } from '@holdfast/contract/internal';
import type { WaitOptions } from '../../runtime/abort-listener.js';

/** What `Queue.stream` yields. It never has the job's payload, result or errors. */
export interface StreamUpdate<Value = unknown, Progress = unknown> {
  /** The next values, in order. It can be empty. */
  readonly values: readonly Value[];
  /** If this is true, discard all values that you have received. The stream starts again with `values`. */
  readonly reset: boolean;
  /** Pass this opaque string as `after` to continue after this update, in any process. */
  readonly cursor: string;
  /**
   * What the job is doing. It is `retrying` from a failed or lost run of the job or a step until the next run begins,
   * and `waiting` for a worker, a time, a message or other jobs.
   *
   * A brief status can be skipped. Values can follow a final status, so read until `end`.
   */
  readonly status: 'waiting' | 'running' | 'retrying' | 'completed' | 'dead' | 'cancelled' | 'missing';
  /** When the retry is due, in epoch milliseconds. Present while that time lies ahead. */
  readonly retryAtMs?: number;
  /** The job's latest progress, if it has any and the option `progress` is set. */
  readonly progress?: Progress;
  /** How many values you have missed directly before these, because of `tail` or the stream's size limit. */
  readonly dropped?: number;
  /** Present in the last update: the job's final state, or `missing` if it is deleted or not in this queue. */
  readonly end?: 'completed' | 'dead' | 'cancelled' | 'missing';
  /** Present while the stream lacks a value that could not be stored. The job itself is not affected. */
  readonly incomplete?: true;
}

/** The options of `Queue.stream`. */
export interface StreamOptions extends WaitOptions {
  /** The `cursor` of the last update that you have received. With an unknown one, the first update has `reset`. */
  readonly after?: string | undefined;
  /**
   * Starts with only this many of the newest values, if there is no cursor, and after each reset. With 0, you get only
   * later values.
   * @defaultValue All values
   */
  readonly tail?: number | undefined;
  /**
   * Adds the job's progress to the updates.
   * @defaultValue false
   */
  readonly progress?: boolean | undefined;
}

/** The key of the options that only `sendStream` passes. With them, values are decoded only if they are read. */
export const FOR_RESPONSE = Symbol('forResponse');

export interface ReaderOptions extends StreamOptions {
  /** A poll ends once it has the values that were stored when it began, and does not wait through an outage. */
  readonly [FOR_RESPONSE]?: { readonly isPoll: boolean };
}

export const PROGRESS_RULE = { allowed: 'a boolean', accepts: (value: unknown): boolean => typeof value === 'boolean' };

export function checkStreamOptions(options: StreamOptions): void {
  checkOptions(optionsOf('stream'), options, {
    after: { allowed: 'the cursor of an update', accepts: (value) => value === null || typeof value === 'string' },
    tail: {
      allowed: 'a whole number of at least 0',
      accepts: (value) => Number.isSafeInteger(value) && (value as number) >= 0,
    },
    progress: PROGRESS_RULE,
    signal: { allowed: 'an AbortSignal', accepts: () => true },
  });
}
