import type { LeasedJob, LimitScope } from '@holdfast/contract';
import { type CheckedClaim, namesKeyOf } from '@holdfast/contract/rules';
import { inOrder } from '../jobs/job-fields.js';
import type { JobTable } from '../jobs/job-table.js';
import { lease } from '../jobs/leasing.js';
import type { Instant, MemoryJob } from '../jobs/memory-job.js';
import { Admission, isOfGroup } from './admission.js';
import { type JobsByGroup, startableJobs } from './group-members.js';
import type { GroupTurns } from './group-turns.js';
import type { LimiterLines } from './limiter-lines.js';

/** What a queue can give to a claim next. */
interface Offer {
  readonly job?: MemoryJob;
  /** The limiter scopes that turned the queue down. */
  readonly waitsFor: readonly LimitScope[];
}

/** One attempt to serve a claim. It leases one job at a time, and decides anew after each. */
export class Claim {
  /** The earliest time at which a scope that turned a job down may allow it. */
  retryAtMs = Number.POSITIVE_INFINITY;
  readonly #table: JobTable;
  readonly #turns: GroupTurns;
  readonly #lines: LimiterLines;
  readonly #request: CheckedClaim;
  readonly #namesKey: string | undefined;
  readonly #instant: Instant;
  readonly #admission: Admission;
  /** The jobs that the claim has yet to consider, by queue. */
  readonly #backlogs: ReadonlyMap<string, JobsByGroup>;

  constructor(table: JobTable, turns: GroupTurns, lines: LimiterLines, request: CheckedClaim, instant: Instant) {
    this.#table = table;
    this.#turns = turns;
    this.#lines = lines;
    this.#request = request;
    this.#namesKey = namesKeyOf(request.names);
    this.#instant = instant;
    this.#admission = new Admission(table, instant.wallMs);
    const backlogOf = (queue: string): JobsByGroup =>
      table.pauses.of(queue) === undefined ? startableJobs(table, queue, request.names) : new Map();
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
    for (const [queue, { waitsFor }] of offers) this.#lines.join(queue, waitsFor, this.#instant.wallMs, this.#namesKey);
    return leased;
  }

  #take(job: MemoryJob): LeasedJob {
    this.#backlogs.get(job.shape.queue)!.get(job.group)!.shift();
    this.#admission.count(job);
    this.#turns.count(job);
    return lease(this.#table, job, this.#request, this.#instant);
  }

  /** Also updates the queue's places in the lines of its limiters. */
  #offer(queue: string): Offer {
    const firsts = [...this.#backlogs.get(queue)!.values()].flatMap(([first]) => first ?? []);
    const runnable: MemoryJob[] = [];
    const obstacles: (LimitScope | undefined)[] = [];
    for (const first of firsts) {
      if (this.#obstacle(first, isOfGroup) === undefined) runnable.push(first);
      else obstacles.push(this.#obstacle(first, (scope) => scope.kind === 'queue' || isOfGroup(scope)));
    }
    const next = this.#turns.choose(queue, runnable);
    const obstacle = next && this.#obstacle(next, (scope) => !isOfGroup(scope));
    // Limiters are asked last, so a job that its own queue or group stops takes no place in a line.
    const waitsFor = [...obstacles, obstacle].filter((scope) => scope?.kind === 'limiter');
    const job = obstacle === undefined ? next : undefined;
    const passed = job === undefined ? [] : runnable.flatMap((first) => this.#table.settings.scopesOf(first));
    this.#lines.leaveAllExcept(queue, [...waitsFor, ...passed], this.#namesKey);
    this.#lines.join(queue, waitsFor, this.#instant.wallMs, this.#namesKey);
    return { ...(job && { job }), waitsFor };
  }

  /** Returns the first of the job's selected scopes that keeps it from starting. */
  #obstacle(job: MemoryJob, isSelected: (scope: LimitScope) => boolean): LimitScope | undefined {
    const { wallMs } = this.#instant;
    for (const scope of this.#table.settings.scopesOf(job).filter(isSelected)) {
      const limitAtMs = this.#admission.allowsAtMs(scope, job.cost);
      const atMs = limitAtMs > wallMs ? limitAtMs : this.#lines.allowsAtMs(scope, job.shape.queue, wallMs);
      if (atMs <= wallMs) continue;
      this.retryAtMs = Math.min(this.retryAtMs, atMs);
      return scope;
    }
    return undefined;
  }
}
