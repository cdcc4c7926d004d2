import type { Backoff } from '@holdfast/contract';
import { DEFAULT_BACKOFF } from '@holdfast/contract/internal';
import { isSameData } from '../../codecs/same-data.js';
import { readOr } from '../../errors/error-cause.js';
import { detailedCopy } from '../handler/error-copies.js';
import type { StepFailure } from '../handler/step-backend.js';
import { checkedRetries, hasAttemptsLeft, inherited, type RetryPolicy, stepBackoffMs } from '../step-policy.js';
import { fromStored, type StepRecord, type StoredValue } from '../storage/step-records.js';
import type { StepAttempt, StepParts } from './step-parts.js';

/** A cursor that holds a timestamp changes in every call, even if the step is stuck. */
const RESTORES_MAX = 100;

export type FailureCount = Pick<StepRecord, 'failures' | 'excused' | 'restored' | 'hasAdvanced'>;

/** Counts the attempts of steps, and decides what follows a failure before any time limit applies. For one run. */
export class StepAttempts {
  readonly #attempt: StepAttempt;
  readonly #parts: StepParts;
  /** The records with which the first and the latest call of each step began. */
  readonly #beginnings = new Map<string, { readonly first: StepRecord; readonly latest: StepRecord }>();

  constructor(attempt: StepAttempt, parts: StepParts) {
    this.#attempt = attempt;
    this.#parts = parts;
  }

  beginCall(step: StepRecord): void {
    this.#beginnings.set(step.name, { first: this.#beginnings.get(step.name)?.first ?? step, latest: step });
  }

  /** Whether this run has completed the step, or has changed its cursor. */
  hasAdvancedInRun({ name, state, cursor }: StepRecord): boolean {
    const first = this.#beginnings.get(name)?.first;
    return first !== undefined && (state === 'completed' || !this.#isSameCursor(first.cursor, cursor));
  }

  /** Returns `StepRecord.hasAdvanced` for a checkpoint. */
  hasAdvancedAt(name: string, cursor: StoredValue | undefined): true | undefined {
    const began = this.#beginnings.get(name)?.latest;
    if (!began?.failures) return undefined;
    return began.hasAdvanced || !this.#isSameCursor(began.cursor, cursor) || undefined;
  }

  /**
   * Returns the counts of a step that has just failed.
   * @param isInRow Whether `retryForMs` would count this failure together with an earlier one.
   */
  count(step: StepRecord, retries: RetryPolicy, isInRow: boolean): FailureCount {
    const { failures: earlier = 0, excused, restored } = step;
    const count = { failures: earlier + 1, excused, restored, hasAdvanced: undefined };
    // A short backoff would use up attempts that are not restored sooner.
    const mayRestore = retries.isBuiltIn || retries.maxAttempts === Number.MAX_SAFE_INTEGER;
    const times = (restored?.times ?? 0) + 1;
    if (step.hasAdvanced && mayRestore && times <= RESTORES_MAX)
      return { ...count, excused: earlier, restored: { times, failures: earlier } };
    return isInRow && this.#countsRows(retries) ? { ...count, excused: (excused ?? 0) + 1 } : count;
  }

  /** The number of failures at which the step ends, if that is known. */
  limitOf({ excused = 0 }: FailureCount, retries: RetryPolicy): number | undefined {
    if (retries.maxAttempts === Number.MAX_SAFE_INTEGER || this.#countsRows(retries)) return undefined;
    return retries.maxAttempts + (retries.isBuiltIn ? excused : 0);
  }

  /**
   * Applies the step's attempts and a `retryOnError` function to what its error has asked for.
   * @param thrown Absent if the callback is isolated.
   */
  next(failure: StepFailure, count: FailureCount, thrown?: { readonly error: unknown }): StepFailure['next'] {
    const { next, retries, error, properties } = failure;
    if (next === 'endRun' || retries === undefined || ('endedBy' in next && next.endedBy === 'unrecoverable'))
      return next;
    if (!hasAttemptsLeft(count, retries)) return { endedBy: 'maxAttempts' };
    const { retryOnError } = this.#parts;
    if (!('backoff' in next) || typeof retryOnError !== 'function') return next;
    const judged = thrown === undefined ? detailedCopy(error, properties) : thrown.error;
    return retryOnError(judged, this.#attempt.eventJob) ? next : { endedBy: 'retryOnError' };
  }

  /** @param ofJob The job's stored backoff. @param key Seeds the jitter. */
  backoffMs(
    { failures = 0, restored }: FailureCount,
    own: RetryPolicy['backoff'],
    { ofJob = DEFAULT_BACKOFF, key, error }: { ofJob: Backoff | undefined; key: string; error: unknown },
  ): number {
    const { steps, namedDelayMs } = this.#parts;
    const { leased, eventJob } = this.#attempt;
    const backoff = own ? checkedRetries({ backoff: own }).backoff : inherited('backoff', ofJob, steps, leased);
    const attempt = failures - (restored?.failures ?? 0);
    const namedMs = backoff.name ? namedDelayMs(backoff.name, attempt, error, eventJob) : undefined;
    return namedMs ?? stepBackoffMs(backoff, attempt, key);
  }

  #countsRows({ isBuiltIn }: RetryPolicy): boolean {
    return isBuiltIn && Boolean(this.#attempt.leased.meta?.retryForMs);
  }

  /** A codec that encrypts gives one value many encodings. */
  #isSameCursor(one: StoredValue | undefined, other: StoredValue | undefined): boolean {
    if (one === other || one === undefined || other === undefined) return one === other;
    const { codec } = this.#parts;
    return readOr(false, () => isSameData(codec.decode(fromStored(one)), codec.decode(fromStored(other))));
  }
}
