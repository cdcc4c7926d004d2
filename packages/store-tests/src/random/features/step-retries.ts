import { type LeaseToken, RetryAfter, StepFailedError, StepTimeoutError } from '@holdfast/contract';
import type { StepOptions, StepRun, WorkerEvent } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import { HOPELESS } from '../scenario.js';
import { hasTimeLimit } from './retry-limits.js';
import type { Attempt, StepResults } from './step-results.js';

const SLOW = { kind: 'fixed', baseMs: 2000, jitter: 'none' } as const;
const OPTIONS: StepOptions[] = [{ backoff: SLOW }, { maxAttempts: 3 }, { maxAttempts: 2, backoff: SLOW }];
const TIMEOUT_MS = 100;
const FAULTS = ['hang', 'hang', 'fail', 'advance', 'hopeless'] as const;

/**
 * A step whose provider first hangs or fails. It must be retried as its job would be, and remember a timeout. Its
 * progress must not restore attempts that someone has set.
 */
export class RetriedStep {
  readonly name: string;
  /** Whether an operator has run the job now since the step last started. */
  isOverdue = false;
  readonly #cluster: Cluster;
  readonly #results: StepResults;
  readonly #options: StepOptions;
  readonly #faults: (typeof FAULTS)[number][];
  /** The runs in which the callback timed out. */
  readonly #timeouts = new Set<LeaseToken>();
  #hasRecordedTimeout = false;

  constructor(cluster: Cluster, results: StepResults, name: string) {
    const { random } = cluster;
    this.name = name;
    this.#cluster = cluster;
    this.#results = results;
    this.#options = { ...random.pick(OPTIONS), timeoutMs: TIMEOUT_MS };
    this.#faults = Array.from({ length: 1 + random.below(3) }, () => random.pick(FAULTS));
  }

  async run(attempt: Attempt): Promise<void> {
    const { step, defer, token, signal } = attempt.context;
    let isSuspended = true;
    defer(() => {
      if (!isSuspended || signal.aborted || !this.#results.holdsLease(attempt)) return;
      this.#check(!this.isOverdue, 'ignored "Run now"');
      this.#hasRecordedTimeout ||= this.#timeouts.has(token);
    });
    try {
      await step.run(this.name, (run) => this.#call(run, token), this.#options);
    } catch (error) {
      if (!(error instanceof StepFailedError)) throw error;
      const hasTimedOut = this.#hasRecordedTimeout || error.cause instanceof StepTimeoutError;
      this.#check(error.outcomeUnknown || !hasTimedOut, 'forgot its timeout');
      this.#check(!(error.cause instanceof RetryAfter), "took its provider's code for one of ours");
    } finally {
      isSuspended = false;
    }
  }

  onFailed({ job, failures, retryInMs, failure }: WorkerEvent<'stepFailed'>): void {
    const { steps, retryOnError = true } = this.#cluster.scenario.worker;
    const { maxAttempts, backoff } = {
      maxAttempts: retryOnError ? job.maxAttempts : 1,
      backoff: this.#results.job.stored.backoff,
      ...(typeof steps === 'object' && steps),
      ...this.#options,
    };
    const isRejected = typeof retryOnError === 'function' && !retryOnError(failure, job);
    const isLast = isRejected || (maxAttempts !== null && failures >= maxAttempts);
    const isCutShort = retryInMs === undefined || (backoff?.kind === 'fixed' && retryInMs < backoff.baseMs);
    if (isCutShort && hasTimeLimit(this.#results.job) && !isLast) return;
    this.#check(
      isLast === (retryInMs === undefined),
      `waits ${retryInMs} ms after attempt ${failures} of ${maxAttempts}`,
    );
    this.#check(isLast || backoff?.kind !== 'fixed' || retryInMs === backoff.baseMs, `waits ${retryInMs} ms`);
  }

  async #call({ signal, checkpoint }: StepRun, token: LeaseToken): Promise<void> {
    this.isOverdue = false;
    const fault = this.#faults.pop();
    if (fault === 'hopeless') throw Object.assign(new Error('Rejected.'), { code: HOPELESS });
    if (fault === 'advance') await checkpoint(this.#faults.length);
    if (fault === 'fail' || fault === 'advance') throw Object.assign(new Error('Busy.'), { code: 'RETRY_AFTER' });
    if (fault === 'hang') await new Promise(() => signal.addEventListener('abort', () => this.#timeouts.add(token)));
  }

  #check(holds: boolean, problem: string): void {
    this.#results.check(holds, this.name, problem);
  }
}
