import type { LeasedJob, LeaseToken } from '@holdfast/contract';
import { perStore } from '@holdfast/contract/internal';
import { Listeners } from '@holdfast/contract/rules';
import { endsWithin } from '../runtime/delays.js';
import { warnOnce } from '../runtime/warn-once.js';
import { runsAlone } from './lanes.js';
import type { WorkerPlan } from './worker-options.js';

/** One crash is usually a deployment, after which its jobs must not all wait for each other. */
const CRASHES_MIN = 2;
/** A suspect that runs this long lets the next one start, because it may run for days or wait for that very job. */
const TURN_MS_MAX = 600_000;
/** Waiting suspects become due this far apart, because a crash during the claim of one costs it an attempt. */
const SPACING_MS_MIN = 2000;
const SPACING_MS_MAX = 30_000;
/**
 * The spacing grows with the time that the current suspect has run. Otherwise frequent releases would push the crashes
 * out of the histories of the waiting jobs.
 */
const SPACING_SHARE = 0.25;

/** The one suspect that may run in this process, in any worker of the store. */
const turnOf = perStore(() => ({
  token: undefined as LeaseToken | undefined,
  takenAtMs: 0,
  /** When the suspect that was released last is due. */
  lastDueAtMs: Number.NEGATIVE_INFINITY,
  taken: new Listeners<void>(),
}));

/**
 * Runs the jobs whose latest attempts ended in crashes one at a time, so that the job that causes the crashes takes no
 * other suspect with it. The others wait in the store, where a crash costs them no attempt.
 */
export class CrashSuspects {
  readonly #plan: WorkerPlan;
  readonly #turn: ReturnType<typeof turnOf>;

  constructor(plan: WorkerPlan) {
    this.#plan = plan;
    this.#turn = turnOf(plan.store);
  }

  get isOneRunning(): boolean {
    const { token, takenAtMs } = this.#turn;
    return token !== undefined && this.#plan.clock.monotonicMs() - takenAtMs < TURN_MS_MAX;
  }

  /** Calls the listener before a suspect starts in any worker of the store. @returns a function that removes it */
  onStart(listener: () => void): () => void {
    return this.#turn.taken.add(listener);
  }

  /** A crash affects all jobs of a chunk, which are too many to run one at a time unless they run alone anyway. */
  readonly isSuspect = (job: LeasedJob): boolean => {
    if (job.crashes === undefined) return false;
    if (this.#plan.chunks.has(job.name)) return runsAlone(job);
    return job.crashes >= CRASHES_MIN || job.attempt === job.maxAttempts;
  };

  /** Releases the suspects that must wait, and returns the jobs that may start. Never rejects. */
  async screen(
    jobs: readonly LeasedJob[],
    handBack: (job: LeasedJob, delayMs: number) => Promise<unknown>,
  ): Promise<LeasedJob[]> {
    const { store, clock, leaseMs } = this.#plan;
    const next = this.isOneRunning ? undefined : jobs.find(this.isSuspect);
    if (next !== undefined) this.#takeTurn(next);
    const waits = (job: LeasedJob): boolean => job !== next && this.isSuspect(job);
    const calls = jobs.filter(waits).map((job) => handBack(job, this.#nextDelayMs()));
    // The response shows that the store has also received what the listeners of `onStart` sent.
    if (next !== undefined) calls.push(Promise.resolve(store.job?.(next.id)));
    // Any of the jobs may end the process in its first line. The wait is limited because nothing renews their leases.
    await endsWithin(clock, leaseMs / 6, Promise.allSettled(calls));
    return jobs.filter((job) => !waits(job));
  }

  /** Call this when any job leaves the worker. */
  ended(token: LeaseToken): void {
    if (token === this.#turn.token) this.#turn.token = undefined;
  }

  #takeTurn({ id, queue, name, token, attempt }: LeasedJob): void {
    this.#turn.token = token;
    this.#turn.takenAtMs = this.#plan.clock.monotonicMs();
    this.#turn.taken.emit();
    warnOnce(
      this.#plan.store,
      'crash suspects',
      `Job ${id} (${queue}/${name}) starts attempt ${attempt} after a crash or an expired lease. Such jobs run one ` +
        'at a time. If the process ends now, this job is the likely cause.',
    );
  }

  #nextDelayMs(): number {
    const turn = this.#turn;
    const nowMs = this.#plan.clock.monotonicMs();
    const spacingMs = Math.min(Math.max((nowMs - turn.takenAtMs) * SPACING_SHARE, SPACING_MS_MIN), SPACING_MS_MAX);
    turn.lastDueAtMs = Math.max(turn.lastDueAtMs, nowMs) + spacingMs;
    return Math.ceil(turn.lastDueAtMs - nowMs);
  }
}
