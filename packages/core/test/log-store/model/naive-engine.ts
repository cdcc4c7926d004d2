import { type ActionOutcome, type JobState, LIFECYCLE, type Retention, type SettleResult } from '@holdfast/contract';
import { boundsOf, keptUntilMs, retentionOf } from '@holdfast/contract/internal';
import { type NaiveJob, type NaiveSpec, newNaiveJob } from './naive-job.js';
import type { NaiveNote } from './naive-notes.js';

export interface NaiveTime {
  readonly wallMs: number;
  readonly monotonicMs: number;
}

export interface NaiveEnqueued {
  readonly id: number;
  readonly state: JobState;
  readonly outcome: 'created' | 'duplicate' | 'replaced';
}

export interface NaivePause {
  readonly sinceMs: number;
  readonly untilMs: number | undefined;
  /** Whether the pause is still in effect. */
  holds: boolean;
}

export type NaiveAction = 'cancel' | 'remove' | 'runNow' | 'reschedule' | 'reprioritise' | 'transfer';

/** Like `targetOf`, for the delay of a reschedule. It can be negative. */
export function delayOf(priority: number): number {
  return (priority - 1) * 40;
}

/** Derives the target queue of a transfer from the priority, so that operations need no extra field. */
export function targetOf(priority: number): string {
  return priority % 2 === 0 ? 'a' : 'b';
}

export const BACKOFF_MS = 700;

/**
 * A reference model of the engine: one array, linear searches and no log, so that it is obviously correct. It uses a
 * fixed backoff.
 */
export class NaiveEngine {
  jobs: NaiveJob[] = [];
  #nextId = 1;
  #lastRankMs = 0;
  #ends = 0;
  readonly pauses = new Map<string, NaivePause>();
  readonly #retention: Retention;
  /** Dedupe windows of completed jobs, whether or not those jobs are retained. */
  readonly #windows = new Map<string, { readonly id: number; readonly untilMs: number }>();

  constructor(retention: Retention) {
    this.#retention = retention;
  }

  enqueue(specs: readonly NaiveSpec[], { wallMs }: NaiveTime): NaiveEnqueued[] {
    return specs.map((spec) => {
      const { queue, dedupe } = spec;
      const holders = this.jobs.filter((job) => job.takesKey && job.queue === queue && job.key === dedupe?.key);
      const holder = holders.findLast(({ state }) => state !== 'leased') ?? holders.at(-1);
      const window = dedupe === undefined ? undefined : this.#windows.get(`${queue} ${dedupe.key}`);
      const mode = dedupe?.onConflict;
      if (holder === undefined && window !== undefined && window.untilMs > wallMs) {
        const name = this.#find(window.id)?.name;
        const isSameName = name === undefined ? dedupe!.forMs > 0 : name === spec.name;
        if (isSameName || (mode !== 'replace' && mode !== 'debounce')) {
          return { id: window.id, state: 'completed', outcome: 'duplicate' };
        }
      }
      const hasStarted =
        holder?.state === 'leased' || (mode === 'debounce' ? holder?.mark === 'working' : holder?.mark);
      if (holder === undefined || (hasStarted && (mode === 'runOnceMore' || mode === 'debounce'))) {
        const id = this.#nextId++;
        return { id, state: this.#put(id, spec, wallMs, holder), outcome: 'created' };
      }
      if ((mode === 'replace' || mode === 'debounce') && holder.state !== 'leased') {
        return { id: holder.id, state: this.#put(holder.id, spec, wallMs, holder), outcome: 'replaced' };
      }
      if (mode === 'replace' && holder.mark !== 'working') {
        const isRepeat = spec.name === holder.name && (spec.payload ?? '') === holder.payload;
        holder.correction = isRepeat ? undefined : { spec, atMs: wallMs };
      }
      return { id: holder.id, state: holder.state, outcome: 'duplicate' };
    });
  }

  /** Adds a job, replacing any job with this id. @param holder the job that holds its key */
  #put(id: number, spec: NaiveSpec, wallMs: number, holder: NaiveJob | undefined): JobState {
    const job = newNaiveJob(id, spec, wallMs, holder, () => this.#rank(wallMs));
    this.jobs = [...this.jobs.filter((other) => other.id !== id), job].sort((one, other) => one.id - other.id);
    const name = `${spec.queue} ${job.key}`;
    if ((this.#windows.get(name)?.untilMs ?? 0) <= wallMs) this.#windows.delete(name);
    return job.state;
  }

  /** Call when an attempt has failed or was released. */
  #applyCorrection(job: NaiveJob, wallMs: number): void {
    const { correction, queue, key } = job;
    const isRival = (other: NaiveJob) => other !== job && other.takesKey && other.queue === queue && other.key === key;
    if (correction === undefined || this.jobs.some(isRival)) return;
    const { spec, atMs } = correction;
    const late = {
      ...spec,
      delayMs: Math.max(0, atMs + spec.delayMs - wallMs),
      expiresInMs: spec.expiresInMs === undefined ? undefined : atMs + spec.expiresInMs - wallMs,
    };
    this.#put(job.state === 'dead' ? this.#nextId++ : job.id, late, wallMs, undefined);
  }

  /** The newest earlier job that holds the same key as this one. */
  earlierHolder({ id, queue, key, takesKey }: NaiveJob): NaiveJob | undefined {
    return this.jobs.findLast(
      (job) => takesKey && job.takesKey && job.queue === queue && job.key === key && job.id < id,
    );
  }

  /** Returns the jobs that a claim must get, in order. The caller then passes their tokens to `lease`. */
  claimable(queues: readonly string[], names: readonly string[] | undefined, limit: number): NaiveJob[] {
    return this.jobs
      .filter(
        ({ state, queue, name }) =>
          state === 'ready' &&
          queues.includes(queue) &&
          (names?.includes(name) ?? true) &&
          this.pauses.get(queue)?.holds !== true,
      )
      .sort((one, other) => one.priority - other.priority || one.rankAtMs - other.rankAtMs || one.id - other.id)
      .slice(0, limit);
  }

  lease(job: NaiveJob, token: number, deadlineMs: number): void {
    job.state = 'leased';
    job.attempts++;
    job.correction = undefined;
    job.debouncedSinceMs = undefined;
    job.notes.begin();
    job.expiresAtMs = 0;
    job.token = token;
    job.deadlineMs = deadlineMs;
  }

  /** Results reflect the state before the call, so a repeated ack is `ok` both times. */
  ack(refs: readonly { readonly id: number; readonly token: number }[], { wallMs }: NaiveTime): SettleResult[] {
    const results = refs.map(({ id, token }): SettleResult => {
      const job = this.#find(id);
      return job?.state === 'completed' && job.token === token ? 'ok' : this.#check(job, token);
    });
    for (const { id, token } of refs) {
      const job = this.#find(id);
      if (job !== undefined && this.#check(job, token) === 'ok') this.#end(job, 'completed', wallMs);
    }
    return results;
  }

  fail(id: number, token: number, ending: 'backoff' | 'dead' | 'cancel' | number, { wallMs }: NaiveTime): SettleResult {
    const job = this.#find(id);
    const result = this.#check(job, token);
    if (result !== 'ok' || job === undefined) return result;
    if (ending === 'cancel') this.#end(job, 'cancelled', wallMs);
    else this.#endAttempt(job, ending, wallMs);
    return result;
  }

  release(id: number, token: number, delayMs: number, { wallMs }: NaiveTime): SettleResult {
    const job = this.#find(id);
    const result = this.#check(job, token);
    if (result !== 'ok' || job === undefined) return result;
    job.attempts--;
    job.runAtMs = wallMs + delayMs;
    job.waits = delayMs > 0;
    job.state = delayMs > 0 ? 'scheduled' : 'ready';
    this.#applyCorrection(job, wallMs);
    return result;
  }

  extend(id: number, token: number, leaseMs: number, { monotonicMs }: NaiveTime): SettleResult {
    const job = this.#find(id);
    const result = this.#check(job, token);
    if (result === 'ok' && job !== undefined) job.deadlineMs = monotonicMs + leaseMs;
    return result;
  }

  note(id: number, token: number, note: NaiveNote): SettleResult {
    const job = this.#find(id);
    const result = this.#check(job, token);
    if (result === 'ok') job?.notes.add(note);
    return result;
  }

  redrive(jobs: readonly NaiveJob[], isSingle: boolean, { wallMs }: NaiveTime): number {
    const debounced = this.jobs.filter(({ debounces, state }) => debounces && state !== 'cancelled');
    const isSuperseded = (job: NaiveJob) =>
      job.debounces && debounced.some(({ id, queue, key }) => id > job.id && queue === job.queue && key === job.key);
    const isKeyHeld = (job: NaiveJob) =>
      job.debounces && this.jobs.some(({ takesKey, queue, key }) => takesKey && queue === job.queue && key === job.key);
    const dead = jobs.filter(
      (job) => job.state === 'dead' && !isKeyHeld(job) && (!isSuperseded(job) || (isSingle && job.mark)),
    );
    for (const job of dead) {
      job.takesKey = job.debounces;
      job.state = 'ready';
      job.attempts = 0;
      job.runAtMs = wallMs;
      job.rankAtMs = this.#rank(wallMs);
      job.waits = false;
    }
    return dead.length;
  }

  act(kind: NaiveAction, priority: number, jobs: readonly NaiveJob[], { wallMs }: NaiveTime): ActionOutcome {
    const skipped: Partial<Record<JobState, number>> = {};
    let done = 0;
    for (const job of jobs) {
      const isThere = kind === 'transfer' && job.queue === targetOf(priority);
      if (
        LIFECYCLE[job.state][kind] === 'refused' ||
        isThere ||
        ((kind === 'runNow' || kind === 'reschedule') && job.suspended)
      ) {
        skipped[job.state] = (skipped[job.state] ?? 0) + 1;
        continue;
      }
      done++;
      if (kind === 'cancel') this.#end(job, 'cancelled', wallMs);
      else if (kind === 'remove') {
        this.#freeKey(job);
        this.jobs = this.jobs.filter((other) => other !== job);
      } else if (kind === 'reprioritise') job.priority = priority;
      else if (kind === 'transfer') {
        this.#freeKey(job);
        job.queue = targetOf(priority);
      } else if (kind === 'reschedule' && delayOf(priority) > 0) {
        job.state = 'scheduled';
        job.waits = true;
        job.runAtMs = wallMs + delayOf(priority);
        job.rankAtMs = job.runAtMs;
      } else {
        job.state = 'ready';
        job.waits = false;
        job.runAtMs = wallMs;
        job.rankAtMs = Math.min(job.rankAtMs, this.#rank(wallMs));
      }
    }
    return { matched: jobs.length, done, skipped };
  }

  clone(job: NaiveJob, time: NaiveTime): number {
    const { queue, name, priority, maxAttempts } = job;
    return this.enqueue([{ queue, name, priority, maxAttempts, delayMs: 0, payload: job.payload }], time)[0]!.id;
  }

  pause(queue: string, forMs: number | undefined, { wallMs }: NaiveTime): NaivePause {
    const previous = this.pauses.get(queue);
    const sinceMs = previous?.holds === true ? previous.sinceMs : wallMs;
    const pause = { sinceMs, untilMs: forMs === undefined ? undefined : wallMs + forMs, holds: true };
    this.pauses.set(queue, pause);
    return pause;
  }

  resume(queue: string): boolean {
    return this.pauses.get(queue)?.holds === true && this.pauses.delete(queue);
  }

  /** Applies the passage of time: expiries first, then ends of pauses, followers, due jobs and retention. */
  due({ wallMs }: NaiveTime): void {
    const expired = this.jobs.filter(
      ({ state, expiresAtMs }) =>
        (state === 'scheduled' || state === 'ready') && expiresAtMs > 0 && expiresAtMs <= wallMs,
    );
    expired.sort((one, other) => one.expiresAtMs - other.expiresAtMs || one.id - other.id);
    for (const job of expired) this.#end(job, 'cancelled', wallMs);
    for (const pause of this.pauses.values()) if ((pause.untilMs ?? wallMs + 1) <= wallMs) pause.holds = false;
    for (const job of this.jobs) {
      job.suspended &&= this.earlierHolder(job) !== undefined;
      if (job.state === 'scheduled' && !job.suspended && job.runAtMs <= wallMs) job.state = 'ready';
    }
    for (const group of this.#ended()) this.#forget(group, wallMs);
  }

  /** Wall-clock time of the next job expiry or retention deadline. */
  nextWallMs(): number {
    const waiting = this.jobs.filter(({ state }) => state === 'scheduled' || state === 'ready');
    const expiries = waiting.filter(({ expiresAtMs }) => expiresAtMs > 0).map(({ expiresAtMs }) => expiresAtMs);
    const kept = this.#ended().flatMap((group) => group.map((job) => this.#untilMs(job)));
    return Math.min(Number.POSITIVE_INFINITY, ...expiries, ...kept);
  }

  /** The next lease that ends at or before `untilMs`. */
  nextExpiry(untilMs: number): NaiveJob | undefined {
    return this.jobs
      .filter(({ state, deadlineMs }) => state === 'leased' && deadlineMs <= untilMs)
      .sort((one, other) => one.deadlineMs - other.deadlineMs || one.token - other.token)[0];
  }

  expire(job: NaiveJob, wallMs: number): void {
    this.#endAttempt(job, 'backoff', wallMs);
  }

  reopen({ wallMs }: NaiveTime): void {
    // The end of a timed pause is not logged, so the pause applies again if the clock was set back.
    for (const pause of this.pauses.values()) pause.holds = (pause.untilMs ?? wallMs + 1) > wallMs;
    const leased = this.jobs.filter(({ state }) => state === 'leased');
    for (const job of leased.sort((one, other) => one.token - other.token)) this.#endAttempt(job, 'backoff', wallMs);
    for (const job of this.jobs) {
      if (job.state === 'ready' && job.waits && job.runAtMs > wallMs) job.state = 'scheduled';
    }
  }

  #end(job: NaiveJob, state: 'completed' | 'cancelled', wallMs: number): void {
    job.state = state;
    const tookKey = job.takesKey;
    this.#freeKey(job);
    const window = this.#windows.get(`${job.queue} ${job.key}`);
    const isLater = window === undefined || (job.keyUntilMs - window.untilMs || job.id - window.id) > 0;
    if (state === 'completed' && tookKey && job.keyUntilMs > wallMs && isLater) {
      this.#windows.set(`${job.queue} ${job.key}`, { id: job.id, untilMs: job.keyUntilMs });
    }
    job.expiresAtMs = 0;
    job.endedOrder = ++this.#ends;
    job.endedAtMs = wallMs;
    const ended = this.jobs.filter((other) => other.queue === job.queue && other.state === state);
    if (ended.length <= retentionOf(this.#retention, job.queue)[state].count) return;
    ended.sort((one, other) => one.endedOrder - other.endedOrder);
    this.jobs = this.jobs.filter((other) => other !== ended[0]);
  }

  /** Returns the finished jobs grouped by queue and state, in the order they ended. */
  #ended(): NaiveJob[][] {
    const groups = new Map<string, NaiveJob[]>();
    for (const job of this.jobs) {
      if (boundsOf(retentionOf(this.#retention, job.queue), job.state) === undefined) continue;
      const key = `${job.state} ${job.queue}`;
      groups.set(key, [...(groups.get(key) ?? []), job]);
    }
    return [...groups.values()].map((group) => group.sort((one, other) => one.endedOrder - other.endedOrder));
  }

  #untilMs({ queue, state, endedAtMs }: NaiveJob): number {
    const ageMs = boundsOf(retentionOf(this.#retention, queue), state)?.ageMs ?? null;
    return ageMs === null ? Number.POSITIVE_INFINITY : keptUntilMs(endedAtMs, ageMs);
  }

  /**
   * Applies the count and age limits. A job that ended in what is now the future is deleted with the first later job
   * that is too old.
   */
  #forget(group: readonly NaiveJob[], wallMs: number): void {
    const { queue, state } = group[0]!;
    const tooMany = group.length - (boundsOf(retentionOf(this.#retention, queue), state)?.count ?? 0);
    const rest = group.slice(Math.max(0, tooMany));
    const past = rest.filter(({ endedAtMs }) => endedAtMs <= wallMs);
    const young = past.findIndex((job) => this.#untilMs(job) > wallMs);
    const lastOld = (young === -1 ? past : past.slice(0, young)).at(-1);
    const gone = new Set(group.filter((job) => !rest.includes(job) || job.endedOrder <= (lastOld?.endedOrder ?? 0)));
    this.jobs = this.jobs.filter((job) => !gone.has(job));
  }

  #endAttempt(job: NaiveJob, ending: 'backoff' | 'dead' | number, wallMs: number): void {
    if (ending === 'dead' || (job.maxAttempts !== null && job.attempts >= job.maxAttempts)) {
      job.state = 'dead';
      job.endedOrder = ++this.#ends;
      job.endedAtMs = wallMs;
      this.#freeKey(job);
    } else {
      job.state = 'scheduled';
      job.waits = true;
      job.runAtMs = wallMs + (ending === 'backoff' ? BACKOFF_MS : ending);
    }
    this.#applyCorrection(job, wallMs);
  }

  #freeKey(job: NaiveJob): void {
    job.takesKey = false;
    if (job.state !== 'dead' || !job.debounces || job.mark !== 'working') job.mark = undefined;
    const name = `${job.queue} ${job.key}`;
    if (this.#windows.get(name)?.id === job.id) this.#windows.delete(name);
  }

  #rank(wallMs: number): number {
    this.#lastRankMs = Math.max(this.#lastRankMs, wallMs);
    return this.#lastRankMs;
  }

  #find(id: number): NaiveJob | undefined {
    return this.jobs.find((job) => job.id === id);
  }

  #check(job: NaiveJob | undefined, token: number): SettleResult {
    if (job === undefined) return 'missing';
    if (job.state === 'cancelled') return 'cancelled';
    return job.state === 'leased' && job.token === token ? 'ok' : 'stale';
  }
}
