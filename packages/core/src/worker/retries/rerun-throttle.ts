import type { Clock, Hold, JobId } from '@holdfast/contract';
import { LruMap } from '../../runtime/lru-map.js';
import { warnOnce } from '../../runtime/warn-once.js';
import { stepRuns } from '../../steps/step-runs.js';
import type { Release, RetryDecision } from '../outcomes/outcome.js';
import type { JobFacts } from '../worker-events.js';

const HOLD_MS_MIN = 250;
/** Replaces a hold of 0, which usually means that the provider gave no duration. */
const DEFAULT_HOLD_MS = 1000;
/** A shorter delay counts as none. */
const DELAY_MS_MIN = 10;
const WINDOW_MS = 1000;
const RUNS_PER_WINDOW_MAX = 10;
/** So many immediate retries in a row are not the result of jitter, or of a backoff that is still growing. */
const IMMEDIATE_RETRIES_MAX = 50;
const JOBS_MAX = 10_000;

interface LastFailure {
  readonly atMs: number;
  readonly attempt: number;
  readonly immediateRetries: number;
}

/** Keeps a job from running in a tight loop when `maxAttempts` would never end that loop. */
export class RerunThrottle {
  readonly #store: object;
  readonly #clock: Clock;
  readonly #windows = new LruMap<JobId, { readonly endsAtMs: number; runs: number }>(JOBS_MAX);
  readonly #failures = new LruMap<JobId, LastFailure>(JOBS_MAX);

  constructor(store: object, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
  }

  /** Returns the release, with a longer hold or delay if it needs one. */
  release(job: JobFacts, release: Release): Release {
    if (release.hold !== undefined) return { ...release, hold: this.#hold(job, release.hold) };
    return release.delayMs === undefined ? release : { ...release, delayMs: this.#delayMs(job, release.delayMs) };
  }

  /** Returns the decision, with a longer delay if it needs one. */
  retry(job: JobFacts, decision: RetryDecision, startedAtMs: number): RetryDecision {
    if ('endedBy' in decision || job.maxAttempts !== null) return decision;
    if (decision.retryInMs !== undefined) return { ...decision, retryInMs: this.#delayMs(job, decision.retryInMs) };
    return { ...decision, retryInMs: this.#backoffOverrideMs(job, startedAtMs) || undefined };
  }

  /**
   * Only the store knows a built-in backoff, so its length is inferred from how soon the job runs again.
   * @returns 0 to leave the delay to the store
   */
  #backoffOverrideMs(job: JobFacts, startedAtMs: number): number {
    const { id, attempt } = job;
    const last = this.#failures.get(id);
    if (last?.immediateRetries === IMMEDIATE_RETRIES_MAX) return this.#delayMs(job, 0);
    // Other workers may have run the attempts in between.
    const isImmediate = last !== undefined && startedAtMs - last.atMs < DELAY_MS_MIN * (attempt - last.attempt);
    const immediateRetries = isImmediate ? last.immediateRetries + 1 : 0;
    this.#failures.set(id, { atMs: this.#clock.monotonicMs(), attempt, immediateRetries }, 1);
    return 0;
  }

  #hold(job: JobFacts, hold: Hold): Hold {
    if (hold.forMs > 0) return { ...hold, forMs: Math.max(hold.forMs, HOLD_MS_MIN) };
    this.#warn(
      job,
      `threw RateLimited with a duration of 0 or less, so the hold lasts ${DEFAULT_HOLD_MS} ms. ` +
        'Pass a default duration for responses without a Retry-After header.',
    );
    return { ...hold, forMs: DEFAULT_HOLD_MS };
  }

  #delayMs(job: JobFacts, requestedMs: number): number {
    if (requestedMs >= DELAY_MS_MIN || stepRuns.get(job)?.hasAdvanced) return requestedMs;
    const nowMs = this.#clock.monotonicMs();
    const known = this.#windows.get(job.id);
    const window = known !== undefined && nowMs < known.endsAtMs ? known : { endsAtMs: nowMs + WINDOW_MS, runs: 0 };
    this.#windows.set(job.id, window, 1);
    if (++window.runs < RUNS_PER_WINDOW_MAX) return requestedMs;
    this.#warn(
      job,
      `keeps asking to run again at once, so it is limited to ${RUNS_PER_WINDOW_MAX} runs per second. ` +
        `Use a delay of at least ${DELAY_MS_MIN} ms in Snooze, RetryAfter or the backoff.`,
    );
    return Math.max(requestedMs, Math.ceil(window.endsAtMs - nowMs));
  }

  #warn({ queue, name }: JobFacts, problem: string): void {
    warnOnce(this.#store, 'rerun', `A job ${JSON.stringify(name)} of the queue ${JSON.stringify(queue)} ${problem}`);
  }
}
