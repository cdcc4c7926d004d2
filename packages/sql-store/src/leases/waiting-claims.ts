import type { LeasedJob, WorkerName } from '@holdfast/contract';
import {
  type BackgroundTask,
  type BackgroundTasks,
  type CheckedClaim,
  isClaimAbandoned,
  realTime,
} from '@holdfast/contract/internal';
import { PollLoop } from '../connection/poll-loop.js';
import { within } from '../connection/timeouts.js';
import { outsideTrace } from '../connection/tracing.js';
import { claimKey, setOf } from './claim-lists.js';

interface WaitingClaim {
  readonly request: CheckedClaim;
  readonly finish: (jobs: LeasedJob[]) => void;
  /** The claim has resolved, so jobs that arrive for it are released. */
  isFinished: boolean;
  /** Present while a query takes jobs for the claim. Resolves after they were delivered. */
  serving?: Promise<unknown> | undefined;
}

const TASK = 'polling for jobs';

/** Claims for the same queues and names, which share one polling loop. */
class WaitingGroup {
  readonly name: string;
  readonly queues: ReadonlySet<string>;
  readonly task: BackgroundTask;
  claims: WaitingClaim[] = [];
  /** The poll in flight. A wake-up during it sets `again`. */
  polling: Promise<void> | undefined;
  again = false;
  poll: NodeJS.Timeout | undefined;
  /** How many notifications from other processes have made the group poll without finding a job. */
  misses = 0;
  readonly notifications: PollLoop;

  constructor(name: string, queues: readonly string[], tasks: BackgroundTasks, poll: () => Promise<void>) {
    this.notifications = new PollLoop({
      round: () => poll().then(() => undefined),
      pauseMs: () => Math.min(++this.misses, MISS_PAUSE_MS_MAX),
    });
    this.task = tasks.create(TASK, { critical: true });
    this.name = name;
    this.queues = setOf(queues);
  }
}

/** The polling interval is the idle time divided by this. */
const POLLS = 8;
/** The maximum number of groups whose last success is remembered. */
const FOUND_MAX = 1000;
/** A claim on more queues avoids reading all of them on each poll, so it does not join the shared poll. */
const SHARED_QUEUES_MAX = 64;
/** After this many intervals, a shared poll no longer delays the next one. Its connection may be dead. */
const SHARED_POLL_INTERVALS = 4;
const MISS_PAUSE_MS_MAX = 100;

export interface WaitingClaimsOptions {
  /** The polling interval after a long idle time. */
  readonly pollMs: number;
  /** The polling interval just after jobs were found. */
  readonly pollMsMin: number;
  readonly tasks: BackgroundTasks;
  readonly take: (request: CheckedClaim) => Promise<LeasedJob[]>;
  /** Returns those of the queues in which a claim may have something to do. */
  readonly activeQueues: (queues: readonly string[]) => Promise<readonly string[]>;
  /** Like `activeQueues`, but cheap enough for a single group. Resolves to `undefined` if it does not apply. */
  readonly idlePoll?: (queues: readonly string[]) => Promise<readonly string[] | undefined> | undefined;
  readonly handBack: (jobs: readonly LeasedJob[]) => Promise<void>;
}

/**
 * Holds the claims that found no jobs, in call order. They are woken when jobs may be ready and also poll, so a lost
 * wake-up only causes a delay. They keep waiting while the database is unreachable.
 */
export class WaitingClaims {
  readonly #options: WaitingClaimsOptions;
  readonly #groups = new Map<string, WaitingGroup>();
  /** When each group last found jobs, or began to wait. */
  readonly #foundAtMs = new Map<string, number>();
  /** The groups that wait for the next shared poll, because they have reached the longest interval. */
  readonly #idle = new Set<WaitingGroup>();
  readonly #sharedPoll: PollLoop;
  readonly #sharedTask: BackgroundTask;
  readonly #pollsInFlight = new Set<Promise<void>>();
  #wakeUps = 0;

  constructor(options: WaitingClaimsOptions) {
    this.#options = options;
    this.#sharedPoll = new PollLoop({ round: () => this.#pollIdle(), waitMsMin: options.pollMs });
    this.#sharedTask = options.tasks.create(TASK, { critical: true });
  }

  get isEmpty(): boolean {
    return this.#groups.size === 0;
  }

  /** The workers that have a waiting claim. */
  get workers(): ReadonlySet<WorkerName> {
    const workers = new Set<WorkerName>();
    for (const { claims } of this.#groups.values()) for (const { request } of claims) workers.add(request.worker);
    return workers;
  }

  /** The number of wake-ups so far. */
  get wakeUps(): number {
    return this.#wakeUps;
  }

  /** @param wakeUps the value of `wakeUps` before the query in which the claim found nothing */
  wait(request: CheckedClaim, signal: AbortSignal | undefined, wakeUps?: number): Promise<LeasedJob[]> {
    return new Promise((resolve) => {
      const expire = () => claim.finish([]);
      const end = () => (claim.serving && !isClaimAbandoned(signal) ? claim.serving.then(expire, expire) : expire());
      const timer = realTime.setTimeout(expire, request.waitMs);
      const claim: WaitingClaim = {
        request,
        isFinished: false,
        finish: (jobs) => {
          if (claim.isFinished) return;
          claim.isFinished = true;
          realTime.clearTimeout(timer);
          signal?.removeEventListener('abort', end);
          this.#leave(claim);
          resolve(jobs);
        },
      };
      signal?.addEventListener('abort', end, { once: true });
      const group = this.#join(claim);
      // A job that became ready after the claim's own query, but before it joined, has woken nobody.
      if (wakeUps !== this.#wakeUps) void this.#poll(group);
    });
  }

  /** Polls for the claims on these queues, or for all claims if `queues` is undefined. */
  wake(queues?: readonly string[]): Promise<void>[] {
    return this.#woken(queues).map((group) => this.#poll(group));
  }

  /**
   * Like `wake`, for a notification that all processes receive. Each one that yields no job lengthens the pause before
   * the next poll by a millisecond, so the processes that keep losing the race for a job stop entering it.
   */
  wakeSoon(queues?: readonly string[]): void {
    for (const group of this.#woken(queues)) group.notifications.wake();
  }

  waitsOn(queue: string): boolean {
    return [...this.#groups.values()].some(({ queues }) => queues.has(queue));
  }

  /** Offers `take` the next poll of a claim that waits on this queue alone. It declines by returning `undefined`. */
  pollWith(queue: string, take: (request: CheckedClaim) => Promise<LeasedJob[]> | undefined): void {
    for (const group of this.#groups.values()) {
      if (group.queues.size > 1 || !group.queues.has(queue) || group.polling || group.task.hasFailed) continue;
      const taking = take(group.claims[0]!.request);
      if (taking === undefined) continue;
      void this.#poll(group, taking);
      return;
    }
  }

  /** Resets the group's backoff, because more jobs are likely to follow. */
  found(request: CheckedClaim): void {
    if (this.#foundAtMs.size >= FOUND_MAX) this.#foundAtMs.clear();
    this.#foundAtMs.set(claimKey(request), realTime.monotonicMs());
  }

  /** Ends all claims. Resolves when the polls in flight have finished and their jobs have been released. */
  async endAll(): Promise<void> {
    for (const group of [...this.#groups.values()]) for (const claim of [...group.claims]) claim.finish([]);
    this.#sharedPoll.stop();
    await Promise.all(this.#pollsInFlight);
  }

  #woken(queues: readonly string[] | undefined): WaitingGroup[] {
    this.#wakeUps++;
    return [...this.#groups.values()].filter((group) => queues?.some((queue) => group.queues.has(queue)) ?? true);
  }

  #join(claim: WaitingClaim): WaitingGroup {
    const { queues } = claim.request;
    const name = claimKey(claim.request);
    const group: WaitingGroup =
      this.#groups.get(name) ?? new WaitingGroup(name, queues, this.#options.tasks, () => this.#poll(group));
    this.#groups.set(name, group);
    group.claims.push(claim);
    if (!this.#foundAtMs.has(name)) this.found(claim.request);
    if (group.claims.length === 1) this.#pollLater(group);
    return group;
  }

  #pollLater(group: WaitingGroup): void {
    if (this.#groups.get(group.name) !== group) return;
    const { pollMs, pollMsMin } = this.#options;
    const idleMs = realTime.monotonicMs() - (this.#foundAtMs.get(group.name) ?? 0);
    const inMs = Math.min(pollMs, Math.max(pollMsMin, idleMs / POLLS));
    if (inMs < pollMs || group.queues.size > SHARED_QUEUES_MAX) {
      group.poll = realTime.setTimeout(() => this.#pollAndRepeat(group), inMs);
      return;
    }
    this.#idle.add(group);
    this.#sharedPoll.wakeIn(pollMs);
  }

  #pollAndRepeat(group: WaitingGroup): void {
    void this.#poll(group).then(() => this.#pollLater(group));
  }

  /**
   * One query finds the idle groups that need to poll. If it fails or hangs, none does: their queries would keep an
   * overloaded database slow after the cause has gone.
   */
  async #pollIdle(): Promise<number | undefined> {
    const { activeQueues, idlePoll, pollMs } = this.#options;
    const groups = [...this.#idle];
    const pollActive = async () => {
      const queues = [...new Set(groups.flatMap((group) => [...group.queues]))];
      const active = new Set((await idlePoll?.(queues)) ?? (groups.length > 1 ? await activeQueues(queues) : queues));
      for (const group of groups) {
        const mustPoll = group.task.hasFailed || [...group.queues].some((queue) => active.has(queue));
        if (mustPoll && this.#idle.delete(group)) this.#pollAndRepeat(group);
      }
    };
    await within(SHARED_POLL_INTERVALS * pollMs, this.#sharedTask.watch(pollActive()));
    if (this.isEmpty) this.#sharedTask.reset();
    return this.#idle.size > 0 ? pollMs : undefined;
  }

  #leave(claim: WaitingClaim): void {
    const name = claimKey(claim.request);
    const group = this.#groups.get(name);
    if (group === undefined) return;
    group.claims = group.claims.filter((other) => other !== claim);
    if (group.claims.length > 0) return;
    realTime.clearTimeout(group.poll);
    group.notifications.stop();
    this.#idle.delete(group);
    this.#groups.delete(name);
    if (group.polling === undefined) group.task.reset();
    if (this.isEmpty) this.#sharedTask.reset();
  }

  /** Resolves after a poll that began after the call. Never rejects. */
  #poll(group: WaitingGroup, taking?: Promise<LeasedJob[]>): Promise<void> {
    group.again = true;
    group.polling ??= outsideTrace(() => this.#pollWhileWoken(group, taking));
    this.#pollsInFlight.add(group.polling);
    return group.polling;
  }

  /** @param taking stands for the first query */
  async #pollWhileWoken(group: WaitingGroup, taking: Promise<LeasedJob[]> | undefined): Promise<void> {
    try {
      for (let first = taking; group.again; first = undefined) {
        group.again = false;
        if (await this.#serveFirst(group, first)) group.again = true;
      }
      group.task.succeeded();
    } catch (error) {
      group.task.failed(error);
    } finally {
      if (group.claims.length === 0) group.task.reset();
      this.#pollsInFlight.delete(group.polling!);
      group.polling = undefined;
    }
  }

  /** @returns whether there were jobs for the group's first claim */
  async #serveFirst(group: WaitingGroup, taking: Promise<LeasedJob[]> | undefined): Promise<boolean> {
    const [claim] = group.claims;
    if (claim === undefined) return false;
    const serving = this.#serve(group, claim, taking ?? this.#options.take(claim.request));
    claim.serving = serving;
    try {
      return await serving;
    } finally {
      claim.serving = undefined;
    }
  }

  async #serve(group: WaitingGroup, claim: WaitingClaim, taking: Promise<LeasedJob[]>): Promise<boolean> {
    const jobs = await taking;
    if (jobs.length === 0) return false;
    this.found(claim.request);
    group.misses = 0;
    if (claim.isFinished) await this.#options.handBack(jobs);
    else claim.finish(jobs);
    return true;
  }
}
