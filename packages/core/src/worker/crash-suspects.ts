import type { JobId, LeasedJob, LeaseToken } from '@holdfast/contract';
import { perStore, STEPS_ACTOR } from '@holdfast/contract/internal';
import { Listeners } from '@holdfast/contract/rules';
import { listenForAbort } from '../runtime/abort-listener.js';
import { endsWithin, pause } from '../runtime/delays.js';
import { warnOnce } from '../runtime/warn-once.js';
import type { WorkerPlan } from './worker-options.js';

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
/** The pauses between the checks of whether a woken suspect has been claimed. After the last, the next one is woken. */
const CLAIM_CHECKS_MS = [20, 80, 400, 1500];

/** Releases a job for this long. Never rejects. */
type HandBack = (job: LeasedJob, delayMs: number) => Promise<unknown>;

/** The release of a suspect that had to wait. */
interface Wait {
  readonly delayMs: number;
  /** Monotonic time. */
  readonly dueAtMs: number;
  readonly stored: Promise<unknown>;
}

/** The one suspect that may run in this process, in any worker of the store. */
const turnOf = perStore(() => ({
  token: undefined as LeaseToken | undefined,
  takenAtMs: 0,
  /** The suspects that this process has released, in the order in which they first had to wait. */
  waiting: new Map<JobId, Wait>(),
  /** When the last of them is due. */
  lastDueAtMs: 0,
  taken: new Listeners<void>(),
}));

/**
 * A suspect is a job that starts its last attempt after a crash. Suspects run one at a time, so that a job that causes
 * crashes takes no other suspect with it. The others wait in the store, where a crash costs them no attempt.
 */
export class CrashSuspects {
  readonly #plan: WorkerPlan;
  readonly #stopped: AbortSignal;
  readonly #turn: ReturnType<typeof turnOf>;

  constructor(plan: WorkerPlan, stopped: AbortSignal) {
    this.#plan = plan;
    this.#stopped = stopped;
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

  /** Most crashes are deployments, so a job waits for others only if one more crash would make it dead. */
  readonly isSuspect = (job: LeasedJob): boolean => job.crashes !== undefined && job.attempt === job.maxAttempts;

  /** Releases the suspects that must wait, and returns the jobs that may start. Never rejects. */
  async screen(jobs: readonly LeasedJob[], handBack: HandBack): Promise<LeasedJob[]> {
    const { store, clock, leaseMs } = this.#plan;
    const next = this.isOneRunning ? undefined : jobs.find(this.isSuspect);
    if (next !== undefined) this.#takeTurn(next);
    const waits = (job: LeasedJob): boolean => job !== next && this.isSuspect(job);
    const calls = jobs.filter(waits).map((job) => this.#postpone(job, handBack));
    // The response shows that the store has also received what the listeners of `onStart` sent.
    if (next !== undefined) calls.push(Promise.resolve(store.job?.(next.id)));
    // Any of the jobs may end the process in its first line. The wait is limited because nothing renews their leases.
    await endsWithin(clock, leaseMs / 6, Promise.allSettled(calls));
    return jobs.filter((job) => !waits(job));
  }

  /** Call this when any job leaves the worker. */
  ended(token: LeaseToken): void {
    if (token !== this.#turn.token) return;
    this.#turn.token = undefined;
    void this.#wakeUntilOneStarts();
  }

  #takeTurn({ id, queue, name, token, attempt }: LeasedJob): void {
    const turn = this.#turn;
    turn.token = token;
    turn.takenAtMs = this.#plan.clock.monotonicMs();
    turn.waiting.delete(id);
    turn.taken.emit();
    warnOnce(
      this.#plan.store,
      'crash suspects',
      `Job ${id} (${queue}/${name}) starts attempt ${attempt}, its last. A restart, a crash or an expired lease ` +
        'interrupted the previous one. Such jobs run one at a time, so that a crash cannot make all of them dead.',
    );
  }

  /** A suspect that was claimed early, for example after "Run now", keeps its time and its place. */
  #postpone(job: LeasedJob, handBack: HandBack): Promise<unknown> {
    const { waiting } = this.#turn;
    const nowMs = this.#plan.clock.monotonicMs();
    const givenAtMs = waiting.get(job.id)?.dueAtMs ?? nowMs;
    const dueAtMs = givenAtMs > nowMs ? givenAtMs : this.#nextDueAtMs(nowMs);
    const delayMs = Math.ceil(dueAtMs - nowMs);
    const stored = handBack(job, delayMs);
    waiting.set(job.id, { delayMs, dueAtMs, stored });
    return stored;
  }

  #nextDueAtMs(nowMs: number): number {
    const turn = this.#turn;
    const spacingMs = Math.min(Math.max((nowMs - turn.takenAtMs) * SPACING_SHARE, SPACING_MS_MIN), SPACING_MS_MAX);
    turn.lastDueAtMs = (turn.waiting.size === 0 ? nowMs : Math.max(turn.lastDueAtMs, nowMs)) + spacingMs;
    return turn.lastDueAtMs;
  }

  /** One wake-up is not enough: if another process claims that suspect, it does not know which one is next. */
  async #wakeUntilOneStarts(): Promise<void> {
    const { waiting } = this.#turn;
    const done = new AbortController();
    const subscriptions = [this.onStart(() => done.abort()), listenForAbort(this.#stopped, () => done.abort())];
    if (this.#stopped.aborted) done.abort();
    try {
      for (const [id, wait] of waiting) {
        if (await this.#wake(id, wait)) await this.#waitForClaim(id, done.signal);
        if (done.signal.aborted) return;
        waiting.delete(id);
      }
    } catch {
      // Claims report a failing store, and the suspects still start at the times that they were given.
    } finally {
      for (const unsubscribe of subscriptions) unsubscribe();
    }
  }

  async #waitForClaim(id: JobId, signal: AbortSignal): Promise<void> {
    const { store, clock } = this.#plan;
    for (const pauseMs of CLAIM_CHECKS_MS) {
      await pause(clock, pauseMs, signal);
      if (signal.aborted || (await store.job?.(id))?.state !== 'ready') return;
    }
  }

  /** Leaves a job alone if it has been rescheduled, or has run elsewhere. @returns whether the job is ready */
  async #wake(id: JobId, { delayMs, stored }: Wait): Promise<boolean> {
    const { store } = this.#plan;
    await stored;
    // The plan excludes a job that changes after it has been read.
    const plan = await store.plan?.({ ids: [id] });
    const job = await store.job?.(id);
    if (job?.state !== 'scheduled') return job?.state === 'ready';
    if (job.attemptLog.at(-1)?.endedAtMs !== job.runAtMs - delayMs) return false;
    // With any other actor, this would count as an operator's action, which ends the backoff of a step.
    const outcome = await store.runNow?.({ ids: [id], ...(plan && { asOf: plan.asOf }) }, { actor: STEPS_ACTOR });
    return outcome?.done === 1;
  }
}
