import { DEFAULT_COST, DEFAULT_WEIGHT, LINE_PATIENCE_MS } from '@holdfast/contract/rules';
import type { GroupFactsRow, LaneJobRow, LaneJobsRequest } from '../../rows/limit-rows.js';
import type { LimitRules } from '../limit-rules.js';
import type { ScopeTable } from '../scope-table.js';
import type { ScopeUse } from '../scope-use.js';
import type { Lane, QueueLanes } from './queue-lanes.js';

/** A queue that waits in a line renews its place this often. */
const RENEW_PLACE_MS = LINE_PATIENCE_MS / 4;

/** What a claim has read of a lane. */
interface LaneView {
  /** The group's own scope, then those of `perGroup` limiters. Empty for jobs without a group. */
  readonly scopes: readonly ScopeUse[];
  /** In an ordered group, the only job that can start. */
  readonly head: number | null;
  readonly taken: Set<number>;
  /** Locked jobs that the claim has not taken, in order. */
  jobs: LaneJobRow[];
  hasMore: boolean;
}

/** Decides which job a queue offers to a claim next. `next` returns `unread` when it needs more rows to decide. */
export class QueueOffers {
  readonly lanes: QueueLanes;
  readonly name: string;
  readonly isOrdered: boolean;
  /** Grows whenever the queue leaves a line, which may let another queue go. */
  linesLeft = 0;
  readonly #rules: LimitRules;
  readonly #table: ScopeTable;
  readonly #namesKey: string | undefined;
  /** The queue's own scope, then those of the limiters that count it as a whole. */
  #scopes: readonly ScopeUse[] = [];
  readonly #views = new Map<Lane, LaneView>();
  /** The limiter scopes that have served the queue, and those that have turned it down since. */
  readonly #servedBy = new Set<ScopeUse>();
  readonly #waitsFor = new Set<ScopeUse>();
  #blockedUntilMs = Number.POSITIVE_INFINITY;

  constructor(lanes: QueueLanes, rules: LimitRules, table: ScopeTable, namesKey: string | undefined) {
    this.lanes = lanes;
    this.name = lanes.queue.name;
    this.isOrdered = rules.groups(this.name).ordered === true;
    this.#rules = rules;
    this.#table = table;
    this.#namesKey = namesKey;
  }

  /** Whether the queue is in the line of a limiter that counts it as a whole. */
  get isInLine(): boolean {
    return this.#scopes.some((use) => this.#waitsFor.has(use));
  }

  /** When a waiting claim should try again, or Infinity. */
  get retryAtMs(): number {
    const renewAtMs = this.isInLine ? this.#table.nowMs + RENEW_PLACE_MS : Number.POSITIVE_INFINITY;
    return Math.min(this.#blockedUntilMs, this.lanes.nextDueAtMs, renewAtMs);
  }

  /** An upper bound on the jobs that the queue can start. At least 1, because even a rejection needs a job. */
  get capacity(): number {
    return capacityOf(this.#scopes);
  }

  /** Call once the scopes of the queue have been read. */
  begin(): void {
    this.#scopes = this.#rules.scopesOf(this.name).map((scope) => this.#table.get(scope));
  }

  next(): LaneJobRow | 'unread' | undefined {
    if (this.lanes.queue.is_paused) return this.#stop(this.#scopes);
    if (this.#isStopped(this.#scopes.slice(0, 1), DEFAULT_COST)) return undefined;
    for (;;) {
      const lane = this.lanes.first();
      if (lane === undefined) return this.#stop(this.#scopes);
      const view = lane === 'unread' ? undefined : this.#views.get(lane);
      if (lane === 'unread' || view === undefined) return 'unread';
      const [job] = view.jobs;
      if (job === undefined) {
        if (this.#closeIfBlocked(lane, view, undefined)) continue;
        if (view.hasMore) return 'unread';
        this.#stop(view.scopes);
        this.lanes.skip(lane);
      } else if (job.priority !== lane.claimPriority) this.lanes.setClaimPriority(lane, job.priority);
      else if (!this.#closeIfBlocked(lane, view, job)) {
        return this.#isStopped(this.#scopes, job.cost ?? DEFAULT_COST) ? this.#stop(view.scopes) : job;
      }
    }
  }

  /** Takes the job that `next` has just returned. */
  take(): void {
    const lane = this.lanes.first() as Lane;
    const view = this.#views.get(lane)!;
    const job = view.jobs.shift()!;
    view.taken.add(job.number);
    for (const use of [...this.#scopes, ...view.scopes]) {
      use.start(job.cost ?? DEFAULT_COST);
      this.#waitsFor.delete(use);
      if (use.scope.kind === 'limiter') this.#servedBy.add(use);
    }
    this.lanes.countStart(lane, weightOf(view));
  }

  /** Call at the end of the claim. A queue that was served goes to the back of the lines in which it still waits. */
  endTurn(): void {
    for (const use of this.#servedBy) {
      use.leave(this.name);
      if (this.#waitsFor.has(use)) use.join(this.name, this.#namesKey);
    }
  }

  /** The first lanes that need to be read, in order to take up to `count` jobs. */
  lanesToRead(count: number): Lane[] {
    const needsJobs = (view: LaneView | undefined) => view === undefined || (view.jobs.length === 0 && view.hasMore);
    return this.lanes.front.slice(0, count).filter((lane) => needsJobs(this.#views.get(lane)));
  }

  isKnown(lane: Lane): boolean {
    return this.#views.has(lane);
  }

  /** Call once the scopes of the lane's group have been read. */
  learn(lane: Lane, facts: GroupFactsRow | undefined): void {
    const { group } = lane;
    const scopes =
      group === undefined ? [] : this.#rules.scopesOf(this.name, group).map((scope) => this.#table.get(scope));
    const view: LaneView = { scopes, head: facts?.head?.number ?? null, taken: new Set(), jobs: [], hasMore: true };
    this.#views.set(lane, view);
    if (facts === undefined) return;
    const priority = this.isOrdered ? (facts.head?.state === 'ready' ? facts.head.priority : null) : facts.priority;
    if (priority !== null) {
      this.lanes.setPriority(lane, priority);
      this.#closeIfBlocked(lane, view, undefined);
      return;
    }
    this.#stop(scopes);
    if (facts.priority === null) this.lanes.delete(lane);
    else this.lanes.close(lane, Number.POSITIVE_INFINITY);
  }

  /** Divides `count` jobs among those of the lanes that can still run, as their turns would. */
  jobRequests(lanes: readonly Lane[], count: number): Map<Lane, LaneJobsRequest> {
    const open = new Set(this.lanes.front);
    const shares = new Map<Lane, number>();
    let total = 0;
    for (const lane of lanes) {
      if (total >= count || !open.has(lane)) continue;
      const share = Math.min(weightOf(this.#views.get(lane)!), capacityOf(this.#views.get(lane)!.scopes));
      shares.set(lane, share);
      total += share;
    }
    const requests = [...shares].map(([lane, share]): [Lane, LaneJobsRequest] => {
      const { scopes, head, taken } = this.#views.get(lane)!;
      const more = Math.min(count, capacityOf(scopes), share * Math.ceil(count / total));
      // Jobs that were taken are still ready until the end of the claim, and are read again.
      return [
        lane,
        { queue_id: this.lanes.queue.id, group_key: lane.group ?? null, number: head, count: taken.size + more },
      ];
    });
    return new Map(requests);
  }

  addJobs(lane: Lane, jobs: readonly LaneJobRow[], hasMore: boolean): void {
    const view = this.#views.get(lane)!;
    view.jobs = jobs.filter(({ number }) => !view.taken.has(number));
    view.hasMore = hasMore;
  }

  /** Without a job, only the group's own limits are checked: a group that has none must take no place in a line. */
  #closeIfBlocked(lane: Lane, { scopes }: LaneView, job: LaneJobRow | undefined): boolean {
    const obstacle = this.#obstacle(job === undefined ? scopes.slice(0, 1) : scopes, job?.cost ?? DEFAULT_COST);
    if (obstacle === undefined) return false;
    const { use, untilMs } = obstacle;
    this.#stop(scopes, use);
    // A place is only worth renewing while another queue wants it. That queue wakes this lane when it joins.
    this.lanes.close(lane, use.line.length > 1 ? Math.min(untilMs, this.#table.nowMs + RENEW_PLACE_MS) : untilMs);
    return true;
  }

  #isStopped(scopes: readonly ScopeUse[], cost: number): boolean {
    const obstacle = this.#obstacle(scopes, cost);
    this.#blockedUntilMs = obstacle?.untilMs ?? Number.POSITIVE_INFINITY;
    if (obstacle !== undefined) this.#stop(this.#scopes, obstacle.use);
    return obstacle !== undefined;
  }

  #obstacle(
    scopes: readonly ScopeUse[],
    cost: number,
  ): { readonly use: ScopeUse; readonly untilMs: number } | undefined {
    for (const use of scopes) {
      const untilMs = use.allowsAtMs(this.name, cost);
      if (untilMs > this.#table.nowMs) return { use, untilMs };
    }
    return undefined;
  }

  /** Leaves the lines of the scopes, and joins that of the obstacle if it is a limiter. */
  #stop(scopes: readonly ScopeUse[], obstacle?: ScopeUse): undefined {
    for (const use of scopes) {
      if (use === obstacle && use.scope.kind === 'limiter') {
        use.join(this.name, this.#namesKey);
        this.#waitsFor.add(use);
      } else {
        if (use.giveUpPlace(this.name, this.#namesKey)) this.linesLeft++;
        this.#waitsFor.delete(use);
      }
    }
    return undefined;
  }
}

function capacityOf(scopes: readonly ScopeUse[]): number {
  return Math.max(1, Math.min(...scopes.map(({ capacity }) => capacity)));
}

function weightOf({ scopes: [own] }: LaneView): number {
  return own?.limits.weight ?? DEFAULT_WEIGHT;
}
