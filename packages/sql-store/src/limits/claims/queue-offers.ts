import { DEFAULT_COST, DEFAULT_WEIGHT, LINE_RENEWAL_MS } from '@holdfast/contract/internal';
import { inClaimOrder } from '../../leases/queue-heads.js';
import type { GroupFactsRow, LaneJobRow, LaneJobsRequest } from '../../rows/limit-rows.js';
import type { LimitRules } from '../limit-rules.js';
import type { ScopeTable } from '../scope-table.js';
import { CostPlaces } from './cost-places.js';
import { NameTurn, offerSlot } from './name-turn.js';
import type { Lane, QueueLanes } from './queue-lanes.js';
import { QueuePlaces, type Scopes } from './queue-places.js';

/** What a claim has read of a lane. */
interface LaneView {
  /** The group's own scope, then those of `perGroup` limiters. Empty for jobs without a group. */
  readonly scopes: Scopes;
  /** In an ordered group, the only job that can start. */
  readonly head: number | null;
  readonly taken: Set<number>;
  /** Locked jobs that the claim has not taken, in order. */
  jobs: LaneJobRow[];
  hasMore: boolean;
  /** The first ready job that has none of the claim's names. Only read if the queue is contested. */
  rival?: LaneJobRow | undefined;
}

/** The job names of a claim, as one queue sees them. */
interface ClaimNames {
  readonly key: string | undefined;
  /** Whether the queue has limits, and processes that handle different job names. */
  readonly isContested: boolean;
}

/** Decides which job a queue offers to a claim next. `next` returns `unread` when it needs more rows to decide. */
export class QueueOffers {
  readonly lanes: QueueLanes;
  readonly name: string;
  readonly isOrdered: boolean;
  readonly places: QueuePlaces;
  /** A lane had no job for this claim. */
  hasPassedLane = false;
  /**
   * Whether the claim has seen an unordered group that has a limit. In such a group, jobs with one name can use up the
   * limit while older jobs with another name wait.
   */
  hasLimitedGroup = false;
  readonly #rules: LimitRules;
  readonly #table: ScopeTable;
  readonly #names: ClaimNames;
  readonly #costPlaces: CostPlaces;
  /** Present if the whole queue has a limit, and its processes handle different job names. */
  #turn: NameTurn | undefined;
  /** The queue's own scope, then those of the limiters that count it as a whole. */
  #scopes: Scopes = [];
  readonly #views = new Map<Lane, LaneView>();
  #blockedUntilMs = Number.POSITIVE_INFINITY;
  /** When to ask again for a job that this claim has left to claims with other names. */
  #offerEndMs = Number.POSITIVE_INFINITY;

  constructor(lanes: QueueLanes, rules: LimitRules, table: ScopeTable, names: ClaimNames) {
    this.lanes = lanes;
    this.name = lanes.queue.name;
    this.isOrdered = rules.groups(this.name).ordered === true;
    this.#rules = rules;
    this.#table = table;
    this.#names = names;
    this.places = new QueuePlaces(this.name, names.key);
    this.#costPlaces = new CostPlaces(names.key);
  }

  /** Whether `addJobs` needs the first jobs of each group, whatever their names. */
  get needsRivals(): boolean {
    return this.#names.isContested && this.#names.key !== undefined && !this.isOrdered;
  }

  /** Whether the queue waits for the turn of the claim's names, or for a limiter that counts it as a whole. */
  get isInLine(): boolean {
    return this.#turn?.isWaiting || this.places.isInLine(this.#scopes);
  }

  /** When a waiting claim should try again, or Infinity. */
  get retryAtMs(): number {
    const renewAtMs = this.isInLine ? this.#table.nowMs + LINE_RENEWAL_MS : Number.POSITIVE_INFINITY;
    return Math.min(this.#blockedUntilMs, this.#offerEndMs, this.lanes.nextDueAtMs, renewAtMs);
  }

  /** An upper bound on the jobs that the queue can start. At least 1, because even a rejection needs a job. */
  get capacity(): number {
    return capacityOf(this.#scopes);
  }

  /** Call once the scopes of the queue have been read. */
  begin(): void {
    this.#scopes = this.#rules.scopesOf(this.name).map((scope) => this.#table.get(scope));
    if (!this.#names.isContested || !this.#rules.isLimited(this.name)) return;
    this.#turn = new NameTurn(this.#scopes[0]!, this.#names.key, this.#table.nowMs);
  }

  next(): LaneJobRow | 'unread' | undefined {
    if (this.lanes.queue.is_paused) return this.#stop(this.#scopes);
    // A claim that takes turns continues at a limit, because it joins the line only if it finds a job.
    if (this.#turn === undefined && this.#isStopped(undefined)) return undefined;
    for (;;) {
      const lane = this.lanes.first();
      // Stopping would give up the claim's places in line, which it needs if no other claim takes the offered slot.
      if (lane === undefined) return Number.isFinite(this.#offerEndMs) ? undefined : this.#stop(this.#scopes);
      const view = lane === 'unread' ? undefined : this.#views.get(lane);
      if (lane === 'unread' || view === undefined) return 'unread';
      const [job] = view.jobs;
      if (job === undefined) {
        if (this.#closeIfBlocked(lane, view, undefined)) continue;
        if (view.hasMore) return 'unread';
        this.#stop(view.scopes);
        this.lanes.skip(lane);
        this.hasPassedLane ||= view.taken.size === 0;
      } else if (job.priority !== lane.claimPriority) this.lanes.setClaimPriority(lane, job.priority);
      else if (this.#yields(view.scopes, job)) {
        this.#offerEndMs = Math.min(this.#offerEndMs, this.#table.nowMs + LINE_RENEWAL_MS);
        this.places.giveUp(view.scopes);
        this.lanes.skip(lane);
      } else if (!this.#closeIfBlocked(lane, view, job)) {
        if (this.#isStopped(job)) {
          this.places.giveUp(view.scopes);
          return undefined;
        }
        if (!this.#skipIfOffered(lane, view, job)) return job;
      }
    }
  }

  /** Takes the job that `next` has just returned. */
  take(): void {
    const lane = this.lanes.first() as Lane;
    const view = this.#views.get(lane)!;
    const job = view.jobs.shift()!;
    view.taken.add(job.number);
    for (const scopes of [this.#scopes, view.scopes]) {
      for (const use of scopes) use.start(job.cost ?? DEFAULT_COST);
      this.places.serve(scopes);
      this.#costPlaces.leave(scopes, job);
    }
    this.#turn?.leave();
    this.lanes.countStart(lane, weightOf(view));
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
    this.hasLimitedGroup ||= !this.isOrdered && Number.isFinite(capacityOf(scopes));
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

  /** Like `jobRequests`, before the groups are read. It assumes that they are idle and have the default limits. */
  likelyRequests(lanes: readonly Lane[], count: number): Map<Lane, LaneJobsRequest> {
    const perGroup = this.isOrdered ? 1 : (this.#rules.groups(this.name).concurrency ?? count);
    const share = Math.ceil(count / lanes.length);
    const requestOf = ({ group }: Lane) => ({
      queue_id: this.lanes.queue.id,
      group_key: group ?? null,
      number: null,
      count: group === undefined ? share : Math.min(share, perGroup),
    });
    return new Map(lanes.map((lane) => [lane, requestOf(lane)]));
  }

  /**
   * @param jobs the result of the request, in claim order
   * @param ofAnyName its result without the claim's names, if the queue `needsRivals`
   */
  addJobs(lane: Lane, request: LaneJobsRequest, jobs: readonly LaneJobRow[], ofAnyName: readonly LaneJobRow[]): void {
    const view = this.#views.get(lane)!;
    // A request from before the head was known may have found another job.
    if (request.number !== view.head && jobs[0]?.number !== view.head) return;
    view.jobs = jobs.slice(0, request.count).filter(({ number }) => !view.taken.has(number));
    view.hasMore = jobs.length >= request.count;
    view.rival = ofAnyName.find(({ number }) => !jobs.some((job) => job.number === number));
  }

  #skipIfOffered(lane: Lane, { scopes, rival }: LaneView, job: LaneJobRow): boolean {
    if (rival === undefined || inClaimOrder(job, rival) < 0) return false;
    const isLastSlot = capacityOf(scopes) < 2 * (job.cost ?? DEFAULT_COST);
    const endMs = isLastSlot ? offerSlot(scopes[0]!, this.#table.nowMs) : undefined;
    if (endMs === undefined) return false;
    this.#offerEndMs = Math.min(this.#offerEndMs, endMs);
    this.lanes.skip(lane);
    return true;
  }

  #closeIfBlocked(lane: Lane, { scopes }: LaneView, job: LaneJobRow | undefined): boolean {
    const untilMs = this.#askScopes(scopes, job);
    if (untilMs === undefined) return false;
    if (job !== undefined) this.#costPlaces.wait(scopes, job, this.#table.nowMs);
    // A place is only worth renewing while another queue wants it. That queue wakes this lane when it joins.
    const isContested = scopes.some(({ line }) => line.length > 1 && line.includes(this.name));
    this.lanes.close(lane, isContested ? Math.min(untilMs, this.#table.nowMs + LINE_RENEWAL_MS) : untilMs);
    return true;
  }

  #isStopped(job: LaneJobRow | undefined): boolean {
    const untilMs = this.#turn === undefined ? this.#askQueue(job) : this.#askInTurn(this.#turn, job);
    this.#blockedUntilMs = untilMs ?? Number.POSITIVE_INFINITY;
    return untilMs !== undefined;
  }

  #askQueue(job: LaneJobRow | undefined): number | undefined {
    const { nowMs } = this.#table;
    if (job !== undefined && this.#yields(this.#scopes, job)) {
      this.places.giveUp(this.#scopes);
      return nowMs + LINE_RENEWAL_MS;
    }
    const untilMs = this.#askScopes(this.#scopes, job);
    if (job !== undefined && untilMs !== undefined) this.#costPlaces.wait(this.#scopes, job, nowMs);
    return untilMs;
  }

  /** A costly job needs no other place than its turn. With both, two claims could wait for each other. */
  #askInTurn(turn: NameTurn, job: LaneJobRow | undefined): number | undefined {
    const untilMs = turn.mustYield ? Number.POSITIVE_INFINITY : this.#askScopes(this.#scopes, job);
    if (untilMs !== undefined) turn.wait();
    return untilMs;
  }

  /** Whether the job fits its own scope, but must leave the rate to a costly job of another claim. */
  #yields(scopes: Scopes, job: LaneJobRow): boolean {
    const { nowMs } = this.#table;
    if (!scopes[0]?.hasCostLine || scopes[0].freeMs(job.cost ?? DEFAULT_COST) > nowMs) return false;
    return this.#costPlaces.mustYield(scopes, job, nowMs);
  }

  /**
   * Returns when to ask again, or `undefined` if the scopes allow the job. Limiters are asked last and only for a job,
   * so that a queue takes no place in a line that it could not use.
   */
  #askScopes(scopes: Scopes, job: LaneJobRow | undefined): number | undefined {
    const { nowMs } = this.#table;
    const cost = job?.cost ?? DEFAULT_COST;
    const ownMs = scopes[0]?.freeMs(cost) ?? nowMs;
    if (ownMs <= nowMs) return job && this.places.ask(scopes, cost, nowMs);
    this.places.giveUp(scopes);
    return ownMs;
  }

  #stop(scopes: Scopes): undefined {
    if (scopes === this.#scopes) this.#turn?.leave();
    this.#costPlaces.leave(scopes);
    this.places.giveUp(scopes);
    return undefined;
  }
}

function capacityOf(scopes: Scopes): number {
  return Math.max(1, Math.min(...scopes.map(({ capacity }) => capacity)));
}

function weightOf({ scopes: [own] }: LaneView): number {
  return own?.limits.weight ?? DEFAULT_WEIGHT;
}
