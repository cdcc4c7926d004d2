import { type GroupTable, NO_GROUP } from '../groups/group-table.js';
import type { GroupTurns } from '../groups/group-turns.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import type { Lane, QueueLanes } from './lane.js';
import { LaneBatches } from './lane-batches.js';
import { ScheduleWheel } from './schedule-wheel.js';

/** Notified of every change that can move a job to the front of the claim order, except another job leaving it. */
export interface ReadyListener {
  /** The lane has a new first job, or the rank of its first job has changed. */
  laneAdvanced(lane: Lane): void;
  /** Jobs of the queue may have become claimable although they were already ready. */
  queueWoken(queue: QueueLanes): void;
  /** Whether a claim asks for the lane's name or excludes it. Call `separate` when that becomes true. */
  isListed(lane: Lane): boolean;
}

/** A queue with more lanes mixes the names that no claim lists. See GroupLanes. */
const SEPARATE_LANES_MAX = 256;

/**
 * Orders the waiting jobs: ready jobs in their lanes or groups, and scheduled jobs, unless suspended, in the timing
 * wheel.
 */
export class WaitingJobs {
  readonly scheduled: ScheduleWheel;
  readonly turns: GroupTurns;
  listener: ReadyListener | undefined;
  readonly #columns: JobColumns;
  readonly #groups: GroupTable;
  /** The queues that were passed to `recheck` since the last `update`. */
  readonly #rechecked = new Set<QueueLanes>();
  /** Queues in which a job became ready since the last `takeGained`. */
  #gained: QueueLanes[] = [];
  /** While true, jobs are not added to the lanes or the wheel. See `order`. */
  #unordered = false;
  /** `withhold` counts by slot. Withheld jobs are in neither the lanes nor the wheel. */
  readonly #withheld = new Map<number, number>();

  constructor(columns: JobColumns, groups: GroupTable, turns: GroupTurns) {
    this.#columns = columns;
    this.#groups = groups;
    this.turns = turns;
    this.scheduled = new ScheduleWheel(columns);
  }

  /**
   * Suspends ordering during replay, where most jobs finish before their order matters. Call `order` before any claim.
   */
  leaveUnordered(): void {
    this.#unordered = true;
  }

  /**
   * Orders all waiting jobs after a replay.
   * @param rising all slots in id order, which is usually claim order; may contain NONE
   * @param laneOf returns the lane of a slot
   */
  order(rising: Iterable<Uint32Array>, laneOf: (slot: number) => Lane): void {
    this.#unordered = false;
    if (this.#groups.end > NO_GROUP + 1) {
      // Batches would change the order in which the groups draw their turns.
      for (const slots of rising) for (const slot of slots) if (slot !== NONE) this.#placeIfWaiting(slot, laneOf);
      return;
    }
    const batches = new LaneBatches(this.#columns.shape, laneOf, (slots) => this.#placeAll(slots, laneOf));
    for (const slots of rising) batches.add(slots);
    batches.end();
  }

  #placeAll(slots: Uint32Array, laneOf: (slot: number) => Lane): void {
    for (let from = 0; from < slots.length;) {
      const slot = slots[from++]!;
      this.#placeIfWaiting(slot, laneOf);
      const end = endOfFollowers(this.#columns, slot, slots, from);
      if (end > from && laneOf(slot).ready.pushBehind(slot, slots, from, end)) from = end;
      while (from < end) this.#placeIfWaiting(slots[from++]!, laneOf);
    }
  }

  /** Does nothing unless the state is ready or scheduled. */
  enter(slot: number, state: number, lane: Lane): void {
    if (state !== STATE.ready && state !== STATE.scheduled) return;
    if (state === STATE.scheduled && this.#columns.attemptsOf(slot) > 0) lane.countRetrying(1);
    if (this.#columns.suspensions.has(slot)) lane.queue.suspended++;
    if (this.#unordered || (this.#withheld.size > 0 && this.#withheld.has(slot))) this.#columns.position[slot] = NONE;
    else this.#place(slot, state, lane);
  }

  /** Does nothing unless the state is ready or scheduled. */
  leave(slot: number, state: number, lane: Lane): void {
    const position = this.#columns.position[slot]!;
    if (state === STATE.ready && position !== NONE) this.#removeReady(slot, lane);
    if (state !== STATE.scheduled) return;
    if (position !== NONE) this.scheduled.remove(slot);
    if (this.#columns.attemptsOf(slot) > 0) lane.countRetrying(-1);
    if (this.#columns.suspensions.has(slot)) lane.queue.suspended--;
  }

  /**
   * From its next `enter`, the job cannot become due or be claimed until `admit` has been called once per `withhold`.
   * All other transitions remain possible.
   */
  withhold(slot: number): void {
    this.#withheld.set(slot, (this.#withheld.get(slot) ?? 0) + 1);
  }

  /** Undoes one `withhold`. `laneOf` is called only if the job is still waiting. */
  admit(slot: number, laneOf: (slot: number) => Lane): void {
    const left = this.#withheld.get(slot)! - 1;
    if (left > 0) {
      this.#withheld.set(slot, left);
      return;
    }
    this.#withheld.delete(slot);
    this.#placeIfWaiting(slot, laneOf);
  }

  /** Call when the rank of a ready job has changed. */
  reorder(slot: number, lane: Lane): void {
    const position = this.#columns.position[slot]!;
    if (position === NONE) return;
    const group = this.#groups.of(slot);
    if (group !== NO_GROUP || lane.queue.needsAdmission) this.recheck(lane.queue);
    if (group !== NO_GROUP) {
      this.turns.reorder(slot, group);
      return;
    }
    lane.reorderReady(slot);
    if (lane.ready.top === slot) this.listener?.laneAdvanced(lane);
  }

  /** Lets claims distinguish the lane's grouped jobs from those with other names. It takes effect with `update`. */
  separate(lane: Lane): void {
    if (lane.firstMixedJob === NONE) return;
    this.turns.separate(lane);
    this.recheck(lane.queue);
  }

  /** Call when a queue's limits or groups may let it offer another job. It takes effect with `update`. */
  recheck(queue: QueueLanes): void {
    this.#rechecked.add(queue);
  }

  /** Like `recheck`, and also brings the group back if it is parked. Any number is allowed. */
  recheckGroup(group: number): void {
    const queue = this.turns.queueOf(group);
    if (queue === undefined) return;
    this.turns.markChanged(group);
    this.recheck(queue);
  }

  /** Call before jobs are taken. Applies the changes to groups, and wakes the rechecked queues. */
  update(): void {
    if (this.#rechecked.size === 0) return;
    this.turns.update();
    for (const queue of this.#rechecked) {
      queue.needsAdmission = queue.limits?.limitsUngrouped === true || (queue.groupTurns?.size ?? 0) > 0;
      this.wake(queue);
    }
    this.#rechecked.clear();
  }

  /** Marks the queue so that its waiting claims are checked again. */
  wake(queue: QueueLanes): void {
    this.listener?.queueWoken(queue);
    this.#markGained(queue);
  }

  takeGained(): readonly QueueLanes[] {
    const gained = this.#gained;
    if (gained.length > 0) {
      this.#gained = [];
      for (const queue of gained) queue.gained = false;
    }
    return gained;
  }

  get hasGained(): boolean {
    return this.#gained.length > 0;
  }

  #placeIfWaiting(slot: number, laneOf: (slot: number) => Lane): void {
    const state = this.#columns.state[slot]!;
    if (state === STATE.ready || state === STATE.scheduled) this.#place(slot, state, laneOf(slot));
  }

  #place(slot: number, state: number, lane: Lane): void {
    if (state === STATE.scheduled) {
      if (this.#columns.suspensions.has(slot)) this.#columns.position[slot] = NONE;
      else this.scheduled.push(slot);
      return;
    }
    const group = this.#groups.of(slot);
    if (group !== NO_GROUP) {
      this.turns.add(slot, group, lane, this.#mixes(lane));
      this.recheck(lane.queue);
      return;
    }
    if (lane.queue.readyLanes.size === 0) lane.queue.ungroupedTurn = this.turns.nextTurn();
    lane.addReady(slot);
    if (lane.ready.top === slot) this.listener?.laneAdvanced(lane);
    this.#markGained(lane.queue);
  }

  /** A lane that has had rows of its own keeps them, so that the claims need not be checked for each of its jobs. */
  #mixes(lane: Lane): boolean {
    if (lane.groupTurns !== undefined || lane.queue.lanes <= SEPARATE_LANES_MAX) return false;
    return this.listener?.isListed(lane) !== true;
  }

  #removeReady(slot: number, lane: Lane): void {
    const group = this.#groups.of(slot);
    if (group === NO_GROUP) lane.removeReady(slot);
    else this.turns.remove(slot, group, lane);
    if (group !== NO_GROUP || lane.queue.needsAdmission) this.recheck(lane.queue);
  }

  #markGained(queue: QueueLanes): void {
    if (queue.gained) return;
    queue.gained = true;
    this.#gained.push(queue);
  }
}

/**
 * Finds the end of the run from `from` in which all jobs are ready, share the leader's shape and priority, and are in
 * rank order. The ids in `slots` must be increasing.
 */
function endOfFollowers(columns: JobColumns, leader: number, slots: Uint32Array, from: number): number {
  const { state, shape, priority, rankAtMs } = columns;
  const { ready } = STATE;
  if (state[leader] !== ready) return from;
  const leaderShape = shape[leader];
  const leaderPriority = priority[leader];
  let lastMs = rankAtMs[leader]!;
  let end = from;
  for (; end < slots.length; end++) {
    const slot = slots[end]!;
    if (shape[slot] !== leaderShape || state[slot] !== ready) break;
    if (priority[slot] !== leaderPriority || rankAtMs[slot]! < lastMs) break;
    lastMs = rankAtMs[slot]!;
  }
  return end;
}
