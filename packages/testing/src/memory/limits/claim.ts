import type { LeasedJob, LimitScope } from '@holdfast/contract';
import { LINE_RENEWAL_MS } from '@holdfast/contract/internal';
import { askLimiters, type CheckedClaim, type LimiterWait, namesKeyOf } from '@holdfast/contract/rules';
import { inOrder } from '../jobs/job-fields.js';
import type { JobTable } from '../jobs/job-table.js';
import { lease } from '../jobs/leasing.js';
import type { Instant, MemoryJob } from '../jobs/memory-job.js';
import { Admission, isOfGroup } from './admission.js';
import type { CostLines, Level } from './cost-lines.js';
import { type JobsByGroup, startableJobs } from './group-members.js';
import type { GroupTurns } from './group-turns.js';
import type { LimiterLines } from './limiter-lines.js';

/** A job that some of its limiters have turned down. */
interface Refusal {
  readonly job: MemoryJob;
  /** The limiters that were asked: those of the job's group, or those of its whole queue. */
  readonly scopes: readonly LimitScope[];
  readonly wait: LimiterWait;
}

/** What a queue can give to a claim next. */
interface Offer {
  readonly job?: MemoryJob;
  readonly refusals: readonly Refusal[];
}

/** One attempt to serve a claim. It leases one job at a time, and decides anew after each. */
export class Claim {
  /** The earliest time at which a scope that turned a job down may allow it. */
  retryAtMs = Number.POSITIVE_INFINITY;
  readonly #table: JobTable;
  readonly #turns: GroupTurns;
  readonly #lines: LimiterLines;
  readonly #costLines: CostLines;
  readonly #request: CheckedClaim;
  readonly #namesKey: string | undefined;
  readonly #instant: Instant;
  readonly #admission: Admission;
  /** The jobs that the claim has yet to consider, by queue. */
  readonly #backlogs: ReadonlyMap<string, JobsByGroup>;

  constructor(
    table: JobTable,
    turns: GroupTurns,
    lines: LimiterLines,
    costLines: CostLines,
    request: CheckedClaim,
    instant: Instant,
  ) {
    this.#table = table;
    this.#turns = turns;
    this.#lines = lines;
    this.#costLines = costLines;
    this.#request = request;
    this.#namesKey = namesKeyOf(request.names, request.exceptNames);
    this.#instant = instant;
    this.#admission = new Admission(table, instant.wallMs);
    const backlogOf = (queue: string): JobsByGroup =>
      table.pauses.of(queue) === undefined ? startableJobs(table, queue, request) : new Map();
    this.#backlogs = new Map(request.queues.map((queue) => [queue, backlogOf(queue)]));
  }

  run(): LeasedJob[] {
    const taken: MemoryJob[] = [];
    const leased: LeasedJob[] = [];
    let offers = new Map<string, Offer>();
    while (taken.length < this.#request.limit) {
      offers = this.#lines.untilSettled(
        () => new Map(this.#request.queues.map((queue) => [queue, this.#offer(queue)])),
      );
      const [job] = [...offers.values()].flatMap((offer) => offer.job ?? []).sort(inOrder);
      if (job === undefined) break;
      taken.push(job);
      leased.push(this.#take(job));
    }
    // A queue that was served leaves its lines, and goes to the back of those that have turned it down since.
    for (const job of taken) this.#lines.leave(job.shape.queue, this.#table.settings.scopesOf(job));
    for (const { job, scopes } of [...offers.values()].flatMap(({ refusals }) => refusals)) {
      const refusal = this.#askLimiters(job, scopes);
      if (refusal !== undefined) this.#join(refusal);
    }
    return leased;
  }

  #take(job: MemoryJob): LeasedJob {
    this.#backlogs.get(job.shape.queue)!.get(job.group)!.shift();
    this.#admission.count(job);
    this.#turns.count(job);
    this.#costLines.started(job, this.#namesKey);
    return lease(this.#table, job, this.#request, this.#instant);
  }

  /** Also updates the queue's places in the lines of its limiters. */
  #offer(queue: string): Offer {
    const firsts = [...this.#backlogs.get(queue)!.values()].flatMap(([first]) => first ?? []);
    const runnable: MemoryJob[] = [];
    const refusals: Refusal[] = [];
    // Limiters are asked last, so a job that its own queue or group stops takes no place in a line.
    for (const first of firsts.filter((job) => this.#mayAskLimiters(job, 'group'))) {
      const refusal = this.#askLimiters(first, this.#limitersOf(first).filter(isOfGroup));
      if (refusal === undefined) runnable.push(first);
      else if (this.#ownScopeAllows(first, 'queue')) refusals.push(refusal);
    }
    const chosen = this.#turns.choose(queue, runnable);
    if (chosen === undefined) this.#costLines.leave(queue, this.#namesKey);
    const next = chosen && this.#mayAskLimiters(chosen, 'queue') ? chosen : undefined;
    const refusal =
      next &&
      this.#askLimiters(
        next,
        this.#limitersOf(next).filter((scope) => !isOfGroup(scope)),
      );
    if (refusal !== undefined) refusals.push(refusal);
    const job = refusal === undefined ? next : undefined;
    const passed = job === undefined ? [] : runnable.flatMap((first) => this.#limitersOf(first));
    this.#lines.leaveAllExcept(queue, [...refusals.flatMap(({ scopes }) => scopes), ...passed], this.#namesKey);
    for (const each of refusals) this.#join(each);
    return { ...(job && { job }), refusals };
  }

  #mayAskLimiters(job: MemoryJob, level: Level): boolean {
    const { wallMs } = this.#instant;
    if (!this.#ownScopeAllows(job, level)) {
      this.#costLines.wait(job, level, this.#namesKey, wallMs);
      return false;
    }
    if (!this.#costLines.mustYield(job, level, this.#namesKey, wallMs)) return true;
    this.retryAtMs = Math.min(this.retryAtMs, wallMs + LINE_RENEWAL_MS);
    return false;
  }

  #ownScopeAllows(job: MemoryJob, kind: Level): boolean {
    const scope = this.#table.settings.scopesOf(job).find((each) => each.kind === kind);
    const atMs = scope === undefined ? this.#instant.wallMs : this.#admission.allowsAtMs(scope, job.cost);
    if (atMs <= this.#instant.wallMs) return true;
    this.retryAtMs = Math.min(this.retryAtMs, atMs);
    return false;
  }

  #limitersOf(job: MemoryJob): LimitScope[] {
    return this.#table.settings.scopesOf(job).filter(({ kind }) => kind === 'limiter');
  }

  #askLimiters(job: MemoryJob, scopes: readonly LimitScope[]): Refusal | undefined {
    const { wallMs } = this.#instant;
    const limiters = scopes.map((scope) => ({
      limits: this.#table.settings.boundsOf(scope),
      freeMs: this.#admission.allowsAtMs(scope, job.cost),
      line: this.#lines.current(scope, job.shape.queue, wallMs),
    }));
    const wait = askLimiters(limiters, job.shape.queue, wallMs);
    if (wait === undefined) return undefined;
    this.retryAtMs = Math.min(this.retryAtMs, wait.retryAtMs);
    this.#costLines.wait(job, scopes.some(isOfGroup) ? 'group' : 'queue', this.#namesKey, wallMs);
    return { job, scopes, wait };
  }

  #join({ job, scopes, wait }: Refusal): void {
    this.#lines.join(scopes, wait, {
      queue: job.shape.queue,
      seenAtMs: this.#instant.wallMs,
      namesKey: this.#namesKey,
    });
  }
}
