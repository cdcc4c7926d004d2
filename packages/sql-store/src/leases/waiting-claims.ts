import type { LeasedJob, WorkerName } from '@holdfast/contract';
import type { BackgroundTask, BackgroundTasks } from '@holdfast/contract/internal';
import { realTime } from '@holdfast/contract/internal';
import type { CheckedClaim } from '@holdfast/contract/rules';
import { within } from '../connection/timeouts.js';
import { claimKey, setOf } from './claim-lists.js';

interface WaitingClaim {
  readonly request: CheckedClaim;
  readonly finish: (jobs: LeasedJob[]) => void;
  /** The claim has resolved, so jobs that arrive for it are released. */
  isFinished: boolean;
}

/** Claims for the same queues and names, which share one polling loop. */
class WaitingGroup {
  readonly name: string;
  readonly queues: ReadonlySet<string>;
  readonly task: BackgroundTask;
  claims: WaitingClaim[] = [];
  /** A poll is in flight. A wake-up during it sets `again`. */
  isPolling = false;
  again = false;
  poll: NodeJS.Timeout | undefined;

  constructor(name: string, queues: readonly string[], tasks: BackgroundTasks) {
    this.task = tasks.create('polling for jobs', { critical: true });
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

export interface WaitingClaimsOptions {
  /** The polling interval after a long idle time. */
  readonly pollMs: number;
  /** The polling interval just after jobs were found. */
  readonly pollMsMin: number;
  readonly tasks: BackgroundTasks;
  readonly take: (request: CheckedClaim) => Promise<LeasedJob[]>;
  /** Returns those of the queues in which a claim may have something to do. */
  readonly activeQueues: (queues: readonly string[]) => Promise<readonly string[]>;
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
  #sharedPoll: NodeJS.Timeout | undefined;
  #wakeUps = 0;
  #pollsInFlight = 0;
  /** Called when no poll is in flight any more. */
  readonly #ended: (() => void)[] = [];

  constructor(options: WaitingClaimsOptions) {
    this.#options = options;
  }

  /** The workers that have a waiting claim. */
  get workers(): ReadonlySet<WorkerName> {
    const workers = new Set<WorkerName>();
    for (const { claims } of this.#groups.values()) for (const { request } of claims) workers.add(request.worker);
    return workers;
  }

  /** The number of calls of `wake` so far. */
  get wakeUps(): number {
    return this.#wakeUps;
  }

  /** @param wakeUps the value of `wakeUps` before the query in which the claim found nothing */
  wait(request: CheckedClaim, signal: AbortSignal | undefined, wakeUps?: number): Promise<LeasedJob[]> {
    return new Promise((resolve) => {
      const end = () => claim.finish([]);
      const timer = realTime.setTimeout(end, request.waitMs);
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
  wake(queues?: readonly string[]): void {
    this.#wakeUps++;
    for (const group of this.#groups.values()) {
      if (queues === undefined || queues.some((queue) => group.queues.has(queue))) void this.#poll(group);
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
    if (this.#pollsInFlight > 0) await new Promise<void>((resolve) => this.#ended.push(resolve));
  }

  #join(claim: WaitingClaim): WaitingGroup {
    const { queues } = claim.request;
    const name = claimKey(claim.request);
    const group = this.#groups.get(name) ?? new WaitingGroup(name, queues, this.#options.tasks);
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
    if (this.#idle.size === 0) this.#sharedPoll = realTime.setTimeout(() => void this.#pollIdle(), pollMs);
    this.#idle.add(group);
  }

  #pollAndRepeat(group: WaitingGroup): void {
    void this.#poll(group).then(() => this.#pollLater(group));
  }

  /** One query finds the idle groups that need to poll. If it fails or hangs, all do, and report their own errors. */
  async #pollIdle(): Promise<void> {
    const { activeQueues, pollMs } = this.#options;
    const groups = [...this.#idle];
    this.#idle.clear();
    let active = new Set(groups.flatMap(({ queues }) => [...queues]));
    const narrow = async () => {
      active = new Set(await activeQueues([...active]));
    };
    if (groups.length > 1) await within(pollMs, narrow()).catch(() => {});
    for (const group of groups) {
      if (group.task.hasFailed || [...group.queues].some((queue) => active.has(queue))) this.#pollAndRepeat(group);
      else this.#pollLater(group);
    }
  }

  #leave(claim: WaitingClaim): void {
    const name = claimKey(claim.request);
    const group = this.#groups.get(name);
    if (group === undefined) return;
    group.claims = group.claims.filter((other) => other !== claim);
    if (group.claims.length > 0) return;
    realTime.clearTimeout(group.poll);
    this.#idle.delete(group);
    if (this.#idle.size === 0) realTime.clearTimeout(this.#sharedPoll);
    this.#groups.delete(name);
    if (!group.isPolling) group.task.reset();
  }

  async #poll(group: WaitingGroup): Promise<void> {
    group.again = true;
    if (group.isPolling) return;
    group.isPolling = true;
    this.#pollsInFlight++;
    try {
      while (group.again) {
        group.again = false;
        await this.#serve(group);
      }
      group.task.succeeded();
    } catch (error) {
      group.task.failed(error);
    } finally {
      if (group.claims.length === 0) group.task.reset();
      group.isPolling = false;
      if (--this.#pollsInFlight === 0) for (const ended of this.#ended.splice(0)) ended();
    }
  }

  async #serve(group: WaitingGroup): Promise<void> {
    for (let claim = group.claims[0]; claim !== undefined; claim = group.claims[0]) {
      const jobs = await this.#options.take(claim.request);
      if (jobs.length === 0) return;
      this.found(claim.request);
      if (claim.isFinished) await this.#options.handBack(jobs);
      else claim.finish(jobs);
    }
  }
}
