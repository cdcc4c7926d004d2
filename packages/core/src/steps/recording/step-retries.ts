import { describedValue, retryLimitOf } from '@holdfast/contract/internal';
import type { RetryEnd } from '../../errors/job-error.js';
import type { StepFailure } from '../handler/step-backend.js';
import type { StepRecord } from '../storage/step-records.js';
import type { LimitedRetry, StepAttempt, StepLimits } from './step-parts.js';

type Failing = NonNullable<StepRecord['failing']>;

/** One failed call of a step's callback, in the store's time. */
interface FailedCall {
  readonly startedAtMs: number;
  readonly failedAtMs: number;
}

/**
 * Applies the time limits of a job to the retries of its steps, for one attempt.
 *
 * A step's record has its row of failures only while it waits for a retry. During the retry the row is kept here, so a
 * retry that ends in a release instead of a failure also ends the row.
 */
export class StepRetries {
  readonly #attempt: StepAttempt;
  readonly #limits: StepLimits;
  readonly #lastRedrive: () => Promise<string | undefined>;
  readonly #rows = new Map<string, Failing>();

  constructor(attempt: StepAttempt, limits: StepLimits, lastRedrive: () => Promise<string | undefined>) {
    this.#attempt = attempt;
    this.#limits = limits;
    this.#lastRedrive = lastRedrive;
  }

  /** Takes over the row of a step whose retry is due. @returns the limit that forbids that retry, if any */
  async resume(name: string, failing: Failing, nowMs: number): Promise<RetryEnd | undefined> {
    if (failing.redrive !== (await this.#lastRedrive())) return undefined;
    this.#rows.set(name, failing);
    const limit = await this.#limits.checkStepStart(this.#attempt.leased, nowMs);
    if (limit !== undefined) this.#log(name, limit);
    return limit;
  }

  /** Call before a change that removes the row from the step's record. */
  keepRow({ name, failing }: StepRecord): void {
    if (failing !== undefined) this.#rows.set(name, failing);
  }

  /** The row that a failure of the step would continue. */
  rowOf({ name, failing, hasAdvanced }: StepRecord): Failing | undefined {
    return hasAdvanced ? undefined : (failing ?? this.#rows.get(name));
  }

  /** Decides the retry that the step's policy has asked for. `failing` is for the step's record. */
  async limit(
    step: StepRecord,
    { retries, next }: StepFailure,
    call: FailedCall,
    delayMs: number,
  ): Promise<LimitedRetry & { readonly failing?: Failing }> {
    const { leased } = this.#attempt;
    const [failures, attemptsSetBy] = [(step.failures ?? 0) + 1, retries?.attemptsSetBy];
    // The row is recorded from the first failure on, although a limit may apply only to later ones.
    if (!this.#limits.mayLimit(leased, Number.MAX_SAFE_INTEGER)) return { retryInMs: delayMs };
    const redrive = await this.#lastRedrive();
    const earlier = this.rowOf(step);
    const { startedAtMs, failedAtMs } = earlier !== undefined && earlier.redrive === redrive ? earlier : call;
    const failing = { startedAtMs, failedAtMs, redrive };
    if (!this.#limits.mayLimit(leased, failures)) return { retryInMs: delayMs, failing };
    const isRequested = typeof next === 'object' && 'retryInMs' in next;
    const runMs = call.failedAtMs - call.startedAtMs;
    const retry = { nowMs: call.failedAtMs, delayMs, isRequested, failures, attemptsSetBy, runMs };
    const decision = await this.#limits.limitStepRetry(leased, failing, retry);
    if (decision.end !== undefined) this.#log(step.name, decision.end);
    return { ...decision, failing };
  }

  #log(name: string, end: RetryEnd): void {
    const { option, reason } = retryLimitOf(end)!;
    this.#attempt.log(`The job did not retry the step ${describedValue(name)}, because ${reason} (${option}).`);
  }
}
