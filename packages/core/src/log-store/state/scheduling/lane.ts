import type { EvictedJobs, JobState, QueueRetention } from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/internal';
import { IndexedHeap } from '../collections/indexed-heap.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE, STATE_STRIDE } from '../jobs/job-state.js';
import { ThroughputRings } from '../jobs/throughput.js';
import type { QueueRules } from '../limits/scope-rules.js';
import type { Forgotten, ForgottenDead, RecordPlace } from '../records/forgotten-record.js';
import type { Pause } from '../records/pause-records.js';
import { RetentionRing } from '../retention/retention-ring.js';
import { ranksBefore } from './job-heaps.js';
import type { NameFilter } from './name-filter.js';
import { ReadyJobs } from './ready-jobs.js';

const UNBOUNDED = { count: Number.POSITIVE_INFINITY, ageMs: null, bytes: null, minCount: 0 };

/**
 * The jobs with one name in one queue: the ready jobs in claim order, and a count per state. A lane is deleted with the
 * last shape that has its name. An application that puts ids into job names has one for every job, so it must stay
 * small.
 */
export class Lane {
  readonly queue: QueueLanes;
  readonly name: string;
  /** Without the jobs that have a group, which are in GroupLanes. */
  readonly ready: ReadyJobs;
  /** Owned by TurnOrder. */
  groupTurns: IndexedHeap | undefined;
  /** Owned by GroupLanes: the first of the lane's jobs that are in rows of the queue's `mixedLane`. */
  firstMixedJob = NONE;
  /** The number of scheduled jobs that have been attempted. */
  retrying = 0;
  /** The number of shapes that use this lane. */
  shapes = 0;
  /** Owned by LaneHeap: the lane's number and position in it. */
  number = -1;
  position = -1;
  /** Created when the lane first has jobs in two states. Until then, it has `#jobs` jobs in `#state`. */
  #counts: number[] | undefined;
  #state = 0;
  #jobs = 0;

  constructor(queue: QueueLanes, name: string, columns: JobColumns) {
    this.queue = queue;
    this.name = name;
    this.ready = new ReadyJobs(columns);
  }

  /** Indexed by STATE. */
  get counts(): number[] {
    return this.#counts ?? new Array<number>(STATE_STRIDE).fill(0).fill(this.#jobs, this.#state, this.#state + 1);
  }

  count(state: number, by: number): void {
    this.queue.stateCounts[state]! += by;
    if (this.#counts === undefined && (this.#jobs === 0 || state === this.#state)) {
      this.#state = state;
      this.#jobs += by;
      return;
    }
    this.#counts ??= this.counts;
    this.#counts[state]! += by;
  }

  countRetrying(by: number): void {
    this.retrying += by;
    this.queue.retrying += by;
  }

  /** This lane if it has claimable jobs. Lets a claim treat a single lane like a LaneHeap. */
  get first(): Lane | undefined {
    return this.number < 0 ? undefined : this;
  }

  addReady(slot: number): void {
    this.ready.push(slot);
    this.#raiseLastPriority();
    if (this.ready.top === slot) this.queue.readyLanes.update(this);
  }

  removeReady(slot: number): void {
    const wasFirst = this.ready.top === slot;
    this.ready.remove(slot);
    if (wasFirst) this.queue.readyLanes.update(this);
  }

  /** Call when the rank of a ready job has changed. */
  reorderReady(slot: number): void {
    this.ready.reorder(slot);
    this.#raiseLastPriority();
    this.queue.readyLanes.update(this);
  }

  #raiseLastPriority(): void {
    const { queue, ready } = this;
    const isOnlyLane = queue.readyLanes.size === (this.number < 0 ? 0 : 1);
    if (isOnlyLane || ready.lastPriority > queue.lastUngroupedPriority)
      queue.lastUngroupedPriority = ready.lastPriority;
  }
}

/**
 * A queue that has ever held a job or been paused. It is never deleted, so that it stays listed, but it uses little
 * memory when empty. Its lanes exist only while they have jobs.
 */
export class QueueLanes {
  readonly name: string;
  /** Whether Holdfast uses this queue for its own jobs. */
  readonly isInternal: boolean;
  readonly readyLanes: LaneHeap;
  readonly throughput = new ThroughputRings();
  readonly completed: RetentionRing;
  readonly cancelled: RetentionRing;
  readonly dead: RetentionRing;
  /**
   * The dead jobs that have a group, while `sparesGroups`. That is `deadJobsHold` of the settings, except during a
   * replay, which may find the settings after the jobs.
   */
  readonly spared: RetentionRing;
  sparesGroups = true;
  /** The dead members of flows. During a replay they are in the other rings, where FORGOTTEN_DEAD applies to them. */
  readonly deadMembers: RetentionRing;
  /** Indexed by STATE. */
  readonly stateCounts: number[] = new Array(STATE_STRIDE).fill(0);
  /** The number of scheduled jobs that have been attempted. */
  retrying = 0;
  /** The number of scheduled jobs that are suspended. */
  suspended = 0;
  /** While this is set, no job in the queue can be claimed. */
  pause: Pause | undefined;
  /** `undefined` if the queue never had limits or a hold. */
  limits: QueueRules | undefined;
  /** Whether claims must ask Admission for its jobs, because it has limits, a hold or groups that can run. */
  needsAdmission = false;
  /** An upper bound on the priority numbers of the ready jobs without a group. */
  lastUngroupedPriority = 0;
  /** The turn of the jobs without a group. See GroupTurns. */
  ungroupedTurn = 0;
  /** Owned by GroupLanes: the first of the queue's rows, and an upper bound on the priority numbers in them. */
  firstGroupLane = 0;
  lastGroupedPriority = 0;
  /** Owned by TurnOrder. */
  groupTurns: IndexedHeap | undefined;
  /** Contents and location of the queue's latest FORGOTTEN and FORGOTTEN_DEAD records. */
  forgottenRecord: (Forgotten & RecordPlace) | undefined;
  forgottenDeadRecord: (ForgottenDead & RecordPlace) | undefined;
  /** Since the log was opened. No record says why a job was deleted. */
  evictedDead: EvictedJobs | undefined;
  /** Whether a job became ready since waiting claims were last checked. */
  gained = false;
  readonly #columns: JobColumns;
  readonly #byName = new Map<string, Lane>();
  #mixedLane: Lane | undefined;

  constructor(name: string, columns: JobColumns, { completed, cancelled, dead }: QueueRetention) {
    this.name = name;
    this.isInternal = isInternalQueue(name);
    this.#columns = columns;
    this.readyLanes = new LaneHeap(columns);
    this.completed = new RetentionRing(name, STATE.completed, completed, completed.count);
    this.cancelled = new RetentionRing(name, STATE.cancelled, cancelled, cancelled.count);
    // Dead jobs can be redriven, so their eviction must not depend on the options in effect during a replay.
    this.dead = new RetentionRing(name, STATE.dead, dead, Number.POSITIVE_INFINITY);
    this.deadMembers = new RetentionRing(name, STATE.dead, UNBOUNDED, Number.POSITIVE_INFINITY);
    this.spared = new RetentionRing(name, STATE.dead, UNBOUNDED, Number.POSITIVE_INFINITY);
  }

  /** The ring that retains jobs in this state. `undefined` for unfinished states. */
  ringOf(state: number, hasGroup: boolean): RetentionRing | undefined {
    if (state === STATE.completed) return this.completed;
    if (state === STATE.cancelled) return this.cancelled;
    if (state !== STATE.dead) return undefined;
    return hasGroup && this.sparesGroups ? this.spared : this.dead;
  }

  /** Needed after a replay, which finds finished jobs in the order in which compaction moved them. */
  sortEnded(): void {
    for (const ring of [this.completed, this.cancelled, this.dead, this.spared, this.deadMembers]) ring.sort();
  }

  /** Stands for the names that no claim lists (see GroupLanes). Its own name is empty, so no claim can list it. */
  get mixedLane(): Lane {
    this.#mixedLane ??= new Lane(this, '', this.#columns);
    return this.#mixedLane;
  }

  lanesNow(): Iterable<Lane> {
    return this.#byName.values();
  }

  get lanes(): number {
    return this.#byName.size;
  }

  lane(name: string): Lane | undefined {
    return this.#byName.get(name);
  }

  laneFor(name: string): Lane {
    let lane = this.#byName.get(name);
    if (lane === undefined) {
      lane = new Lane(this, name, this.#columns);
      this.#byName.set(name, lane);
    }
    return lane;
  }

  /** The lane must be empty. */
  dropLane(lane: Lane): void {
    this.#byName.delete(lane.name);
  }

  counts(): Record<JobState, number> {
    const { stateCounts } = this;
    return {
      scheduled: stateCounts[STATE.scheduled]!,
      ready: stateCounts[STATE.ready]!,
      leased: stateCounts[STATE.leased]!,
      completed: stateCounts[STATE.completed]!,
      dead: stateCounts[STATE.dead]!,
      cancelled: stateCounts[STATE.cancelled]!,
    };
  }
}

/** The lanes of one queue that have ready jobs, ordered by their first job. A claim never visits an empty lane. */
export class LaneHeap extends IndexedHeap {
  readonly #columns: JobColumns;
  /** Indexed by lane number, which is assigned each time a lane enters the heap. */
  readonly #lanes: (Lane | undefined)[] = [];
  readonly #freeNumbers: number[] = [];

  constructor(columns: JobColumns) {
    super();
    this.#columns = columns;
  }

  /** The lane whose first job is next to be claimed. `undefined` if no job is ready. */
  get first(): Lane | undefined {
    return this.size === 0 ? undefined : this.#lanes[this.top];
  }

  /** The first lane with one of these names. Its cost grows only with the other lanes that rank before that one. */
  firstNamed(names: NameFilter): Lane | undefined {
    let { first } = this;
    if (first === undefined || names.has(first.name)) return first;
    first = undefined;
    this.visitLanes((lane) => {
      if (first !== undefined && ranksBefore(this.#columns, first.ready.top, lane.ready.top)) return false;
      if (!names.has(lane.name)) return true;
      first = lane;
      return false;
    });
    return first;
  }

  /** Visits lanes starting with the first. When `visit` returns false, lanes that rank later may be skipped. */
  visitLanes(visit: (lane: Lane) => boolean): void {
    this.visitDown((number) => visit(this.#lanes[number]!));
  }

  /** In no particular order. */
  *all(): Iterable<Lane> {
    for (let position = 0; position < this.size; position++) yield this.#lanes[this.at(position)]!;
  }

  /** Call when the lane's first job has changed or the lane has become empty. */
  update(lane: Lane): void {
    const isIn = lane.number >= 0;
    if (lane.ready.size === 0) {
      if (isIn) this.remove(lane);
    } else if (isIn) this.reorder(lane.position);
    else this.#add(lane);
  }

  /** Hides the lane from claims until the next `update`. */
  remove(lane: Lane): void {
    this.removeAt(lane.position);
    this.#lanes[lane.number] = undefined;
    this.#freeNumbers.push(lane.number);
    lane.number = -1;
  }

  #add(lane: Lane): void {
    lane.number = this.#freeNumbers.pop() ?? this.#lanes.length;
    this.#lanes[lane.number] = lane;
    this.push(lane.number);
  }

  protected override before(first: number, second: number): boolean {
    return ranksBefore(this.#columns, this.#lanes[first]!.ready.top, this.#lanes[second]!.ready.top);
  }

  protected override place(number: number, position: number): void {
    this.#lanes[number]!.position = position;
  }
}
