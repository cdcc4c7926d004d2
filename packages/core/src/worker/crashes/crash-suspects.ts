import type { Attempt, JobId, LeasedJob, LeaseToken } from '@holdfast/contract';
import { Listeners, perStore, STEPS_ACTOR } from '@holdfast/contract/internal';
import { listenForAbort } from '../../runtime/abort-listener.js';
import { endsWithin, pause } from '../../runtime/delays.js';
import { warnOnce } from '../../runtime/warn-once.js';
import type { WorkerPlan } from '../worker-options.js';
import { crashRowOf, durationMsOf, LONG_RUN_MS, reachesCrashLimit } from './crash-rows.js';

/** A suspect that runs this long lets the next one start, because it may run for days or wait for that very job. */
const TURN_MS_MAX = LONG_RUN_MS;
/** After this many crashes in a row, a job is a suspect however many attempts it has left. */
const CRASH_LOOP_MIN = 4;
/**
 * A job that is not a suspect never waits, but after this many crashes it may be their cause. Suspects give such jobs a
 * head start, at most once in `TURN_MS_MAX`.
 */
const CRASHES_MIN = 2;
const HEAD_START_MS = 30_000;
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
/**
 * Before the attempt that can make a job dead by `maxCrashes`, its worker must have run without it for this multiple of
 * the job's interrupted runs. An application that crashes for another reason does not get that far.
 */
const PROOF_FACTOR = 2;
/** In case no worker runs that long, the job starts after this time, but is not blamed for a crash of that attempt. */
const PROOF_WAIT_MS_MAX = 3_600_000;

/** What is known about its crashes. */
type Finding =
  /** `recovered`: its handler has run since the last crash. `cleared`: it need not wait for another reason. */
  | { readonly kind: 'recovered' | 'cleared' | 'lastAttempt' | 'crashLoop' }
  /** It is in a crash loop, and may start once the worker has run for `proofMs`. */
  | { readonly kind: 'lastChance'; readonly proofMs: number };

/** Releases a job for this long. Never rejects. */
type HandBack = (job: LeasedJob, delayMs: number) => Promise<unknown>;

/** The release of a suspect that had to wait. */
interface Wait {
  readonly delayMs: number;
  /** Monotonic time. */
  readonly dueAtMs: number;
  readonly stored: Promise<unknown>;
}

/** Shared by all of the store's workers in this process. */
const turnOf = perStore(() => ({
  /** The running jobs that suspects wait for, and until when. */
  holders: new Map<LeaseToken, number>(),
  takenAtMs: 0,
  headStartAtMs: Number.NEGATIVE_INFINITY,
  /** The suspects that this process has released, in the order in which they first had to wait. */
  waiting: new Map<JobId, Wait>(),
  /** When the last of them is due. */
  lastDueAtMs: 0,
  taken: new Listeners<void>(),
}));

/**
 * A suspect is a job that starts its last attempt after a crash, or is caught in a crash loop. Suspects run one at a
 * time, so that a job that causes crashes takes no other suspect with it. The others wait in the store, where a crash
 * costs them no attempt.
 */
export class CrashSuspects {
  readonly #plan: WorkerPlan;
  readonly #stopped: AbortSignal;
  readonly #turn: ReturnType<typeof turnOf>;
  readonly #findings = new WeakMap<LeasedJob, Finding>();
  readonly #createdAtMs: number;

  constructor(plan: WorkerPlan, stopped: AbortSignal) {
    this.#plan = plan;
    this.#stopped = stopped;
    this.#turn = turnOf(plan.store);
    this.#createdAtMs = plan.clock.monotonicMs();
  }

  /** Whether a suspect would have to wait. */
  get isTurnTaken(): boolean {
    for (const untilMs of this.#turn.holders.values()) if (this.#plan.clock.monotonicMs() < untilMs) return true;
    return false;
  }

  /** Calls the listener before a job takes the turn in any worker of the store. @returns a function that removes it */
  onStart(listener: () => void): () => void {
    return this.#turn.taken.add(listener);
  }

  readonly needsScreening = (job: LeasedJob): boolean =>
    job.crashes !== undefined && (job.crashes >= CRASHES_MIN || this.#mayBeSuspect(job));

  /** The job must have passed `screen` if it needs screening. */
  isSuspect(job: LeasedJob): boolean {
    const kind = this.#findings.get(job)?.kind;
    return kind === 'lastAttempt' || kind === 'crashLoop' || kind === 'lastChance';
  }

  /** Whether the job would be a suspect, had it not run without a crash since. */
  hasRecovered(job: LeasedJob): boolean {
    return this.#findings.get(job)?.kind === 'recovered';
  }

  /** Releases the suspects that must wait, and returns the jobs that may start. Never rejects. */
  async screen(jobs: readonly LeasedJob[], handBack: HandBack): Promise<LeasedJob[]> {
    const { store, clock, leaseMs } = this.#plan;
    const candidates = jobs.filter((job) => this.#mayBeSuspect(job));
    if (candidates.length > 0) await this.#examine(candidates);
    const mayBeCause = (job: LeasedJob): boolean => !this.isSuspect(job) && !this.hasRecovered(job);
    this.#giveHeadStart(jobs.filter((job) => crashesOf(job) >= CRASHES_MIN && mayBeCause(job)));
    const suspects = jobs.filter((job) => this.isSuspect(job));
    const next = this.isTurnTaken ? undefined : suspects.find((job) => this.#lateStartMs(job) <= 0);
    if (next !== undefined) this.#start(next);
    const waiting = new Set(suspects.filter((job) => job !== next));
    const calls = [...waiting].map((job) => this.#postpone(job, handBack));
    if (next !== undefined && this.#findings.get(next)?.kind === 'lastChance') {
      const runMeta = { ...next.runMeta, lastChanceAttempt: next.attempt };
      calls.push(store.note([{ id: next.id, token: next.token, runMeta }]));
    }
    // The response shows that the store has also received what the listeners of `onStart` sent.
    if (next !== undefined) calls.push(store.job(next.id));
    // Any of the jobs may end the process in its first line. The wait is limited because nothing renews their leases.
    await endsWithin(clock, leaseMs / 6, Promise.allSettled(calls));
    return jobs.filter((job) => !waiting.has(job));
  }

  /** Call this when any job leaves the worker. */
  ended(token: LeaseToken): void {
    const { holders } = this.#turn;
    if (holders.size > 0 && holders.delete(token) && !this.isTurnTaken) void this.#wakeUntilOneStarts();
  }

  #mayBeSuspect(job: LeasedJob): boolean {
    return isLastAttemptAfterCrash(job) || (job.crashes !== undefined && job.crashes >= this.#crashLoopMin);
  }

  /** A job is a suspect before it can reach its `maxCrashes`. */
  get #crashLoopMin(): number {
    return Math.min(CRASH_LOOP_MIN, this.#plan.maxCrashes - 1);
  }

  /** If a history cannot be read in time, or the lease has ended, the number of crashes decides. */
  async #examine(jobs: readonly LeasedJob[]): Promise<void> {
    const { store, clock, leaseMs } = this.#plan;
    const histories = new Map<LeasedJob, readonly Attempt[]>();
    const reads = jobs
      .filter((job) => crashRowOf(job).length > 0)
      .map(async (job) => {
        const stored = await store.job(job.id);
        if (stored?.lease?.token === job.token) histories.set(job, stored.attemptLog);
      });
    await endsWithin(clock, leaseMs / 6, Promise.allSettled(reads));
    for (const job of jobs) this.#findings.set(job, this.#findingOf(job, histories.get(job)));
  }

  #findingOf(job: LeasedJob, attempts: readonly Attempt[] | undefined): Finding {
    const row = crashRowOf(job, attempts);
    if (row.length === 0) return { kind: 'recovered' };
    if (attempts === undefined) return { kind: isLastAttemptAfterCrash(job) ? 'lastAttempt' : 'crashLoop' };
    const { maxCrashes } = this.#plan;
    // Its handler will not be called.
    if (reachesCrashLimit(job, row, maxCrashes)) return { kind: 'cleared' };
    if (isLastAttemptAfterCrash(job)) return { kind: 'lastAttempt' };
    if (row.length < this.#crashLoopMin) return { kind: 'cleared' };
    const firstWait = attempts[attempts.indexOf(row.runs[0]!) + 1];
    const waitedMs = firstWait === undefined ? 0 : attempts.at(-1)!.startedAtMs - firstWait.startedAtMs;
    if (row.counted < maxCrashes - 1 || waitedMs >= PROOF_WAIT_MS_MAX) return { kind: 'crashLoop' };
    // The first crash is left out if there are others, because it may have ended a long run.
    const longestMs = Math.max(0, ...row.runs.slice(0, Math.max(1, row.counted - 1)).map(durationMsOf));
    return { kind: 'lastChance', proofMs: PROOF_FACTOR * Math.min(longestMs, LONG_RUN_MS) };
  }

  #giveHeadStart(jobs: readonly LeasedJob[]): void {
    if (jobs.length === 0) return;
    const turn = this.#turn;
    const nowMs = this.#plan.clock.monotonicMs();
    if (nowMs - turn.headStartAtMs >= TURN_MS_MAX) turn.headStartAtMs = nowMs;
    const restMs = turn.headStartAtMs + HEAD_START_MS - nowMs;
    if (restMs > 0) this.#takeTurn(jobs, restMs);
  }

  #takeTurn(jobs: readonly LeasedJob[], forMs: number): void {
    const turn = this.#turn;
    const nowMs = this.#plan.clock.monotonicMs();
    if (!this.isTurnTaken) turn.takenAtMs = nowMs;
    for (const { token } of jobs) turn.holders.set(token, nowMs + forMs);
    turn.taken.emit();
  }

  #start(suspect: LeasedJob): void {
    const { id, queue, name, attempt } = suspect;
    this.#turn.waiting.delete(id);
    this.#takeTurn([suspect], TURN_MS_MAX);
    const reason = isLastAttemptAfterCrash(suspect)
      ? ', its last. A restart, a crash or an expired lease interrupted the previous one. Such jobs run one at a ' +
        'time, so that a crash cannot make all of them dead.'
      : `. Crashes or expired leases interrupted the previous ${crashesOf(suspect)}. Such jobs run one at a time, so ` +
        'that one that causes crashes cannot keep the others from finishing.';
    warnOnce(this.#plan.store, 'crash suspects', `Job ${id} (${queue}/${name}) starts attempt ${attempt}${reason}`);
  }

  /**
   * How long a job must still leave the first turns to others. The cause of a crash loop has the most crashes, and
   * could otherwise take the turn after every restart.
   */
  #lateStartMs(job: LeasedJob): number {
    const finding = this.#findings.get(job);
    if (finding?.kind === 'lastAttempt') return 0;
    const delayMs = Math.min((crashesOf(job) - CRASH_LOOP_MIN) * SPACING_MS_MIN, SPACING_MS_MAX);
    const proofMs = finding?.kind === 'lastChance' ? finding.proofMs : 0;
    return Math.ceil(this.#createdAtMs + Math.max(delayMs, proofMs) - this.#plan.clock.monotonicMs());
  }

  /** A suspect that was claimed early, for example after "Run now", keeps its time and its place. */
  #postpone(job: LeasedJob, handBack: HandBack): Promise<unknown> {
    const lateStartMs = this.#lateStartMs(job);
    if (lateStartMs > 0) {
      if (this.#findings.get(job)?.kind === 'lastChance') this.#warnOfLastChance(job, lateStartMs);
      return handBack(job, lateStartMs);
    }
    const { waiting } = this.#turn;
    const nowMs = this.#plan.clock.monotonicMs();
    const givenAtMs = waiting.get(job.id)?.dueAtMs ?? nowMs;
    const dueAtMs = givenAtMs > nowMs ? givenAtMs : this.#nextDueAtMs(nowMs);
    const delayMs = Math.ceil(dueAtMs - nowMs);
    const stored = handBack(job, delayMs);
    waiting.set(job.id, { delayMs, dueAtMs, stored });
    return stored;
  }

  #warnOfLastChance({ id, queue, name }: LeasedJob, waitMs: number): void {
    const warning =
      `Job ${id} (${queue}/${name}) waits ${Math.ceil(waitMs / 1000)} s before its next attempt, because one more ` +
      'crash would make it dead (maxCrashes). If this process crashes meanwhile, the job is not the cause.';
    warnOnce(this.#plan.store, 'last chances', warning, id);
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
      if (signal.aborted || (await store.job(id))?.state !== 'ready') return;
    }
  }

  /** Leaves a job alone if it has been rescheduled, or has run elsewhere. @returns whether the job is ready */
  async #wake(id: JobId, { delayMs, stored }: Wait): Promise<boolean> {
    const { store } = this.#plan;
    await stored;
    // The plan excludes a job that changes after it has been read.
    const plan = await store.plan({ ids: [id] });
    const job = await store.job(id);
    if (job?.state !== 'scheduled') return job?.state === 'ready';
    if (job.attemptLog.at(-1)?.endedAtMs !== job.runAtMs - delayMs) return false;
    // With any other actor, this would count as an operator's action, which ends the backoff of a step.
    const outcome = await store.runNow({ ids: [id], asOf: plan.asOf }, { actor: STEPS_ACTOR });
    return outcome.done === 1;
  }
}

function crashesOf(job: LeasedJob): number {
  return job.crashes ?? 0;
}

function isLastAttemptAfterCrash({ crashes, attempt, maxAttempts }: LeasedJob): boolean {
  return crashes !== undefined && attempt === maxAttempts;
}
