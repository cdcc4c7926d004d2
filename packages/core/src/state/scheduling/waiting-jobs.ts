import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import type { Lane, QueueLanes } from './lane.js';
import { LaneBatches } from './lane-batches.js';
import { ScheduleWheel } from './schedule-wheel.js';

/** Where the jobs stand that wait: ready ones in their lanes, scheduled ones in the wheel. */
export class WaitingJobs {
  readonly scheduled: ScheduleWheel;
  readonly #columns: JobColumns;
  /** Queues that got a ready job since `takeGained`. */
  #gained: QueueLanes[] = [];
  /** They stand nowhere, until `order`. */
  #unordered = false;
  /** By slot: how often. These stand nowhere either. */
  readonly #withheld = new Map<number, number>();

  constructor(columns: JobColumns) {
    this.#columns = columns;
    this.scheduled = new ScheduleWheel(columns);
  }

  /**
   * For a replay: most jobs of a log come to their end in it, so where they stood meanwhile is of no use. Nothing may ask for the first one
   * before `order`.
   */
  leaveUnordered(): void {
    this.#unordered = true;
  }

  /**
   * @param rising all slots by the ids of their jobs, which is the order in which most are claimed; NONE may stand between them
   * @param laneOf of a job by its slot
   */
  order(rising: Iterable<Uint32Array>, laneOf: (slot: number) => Lane): void {
    this.#unordered = false;
    const batches = new LaneBatches(this.#columns.shape, laneOf, (slots) => this.#placeAll(slots, laneOf));
    for (const slots of rising) batches.add(slots);
    batches.end();
  }

  #placeAll(slots: Uint32Array, laneOf: (slot: number) => Lane): void {
    for (let from = 0; from < slots.length; ) {
      const slot = slots[from++]!;
      this.#placeIfWaiting(slot, laneOf);
      const end = endOfFollowers(this.#columns, slot, slots, from);
      if (end > from && laneOf(slot).ready.pushBehind(slot, slots, from, end)) from = end;
      while (from < end) this.#placeIfWaiting(slots[from++]!, laneOf);
    }
  }

  /** Does nothing for a job that does not wait. */
  enter(slot: number, state: number, lane: Lane): void {
    if (state !== STATE.ready && state !== STATE.scheduled) return;
    if (state === STATE.scheduled && this.#columns.attemptsOf(slot) > 0) lane.countRetrying(1);
    if (this.#unordered || (this.#withheld.size > 0 && this.#withheld.has(slot))) this.#columns.position[slot] = NONE;
    else this.#place(slot, state, lane);
  }

  /** Does nothing for a job that does not wait. */
  leave(slot: number, state: number, lane: Lane): void {
    const position = this.#columns.position[slot]!;
    if (state === STATE.ready && position !== NONE) lane.removeReady(slot);
    if (state !== STATE.scheduled) return;
    if (position !== NONE) this.scheduled.remove(slot);
    if (this.#columns.attemptsOf(slot) > 0) lane.countRetrying(-1);
  }

  /** From its next `enter` on the job neither becomes due nor is claimed, until `admit` was called as often as this. All else may happen to it. */
  withhold(slot: number): void {
    this.#withheld.set(slot, (this.#withheld.get(slot) ?? 0) + 1);
  }

  /** @param laneOf asked only if the job still waits */
  admit(slot: number, laneOf: (slot: number) => Lane): void {
    const left = this.#withheld.get(slot)! - 1;
    if (left > 0) {
      this.#withheld.set(slot, left);
      return;
    }
    this.#withheld.delete(slot);
    this.#placeIfWaiting(slot, laneOf);
  }

  /** The rank of a ready job has changed. */
  reorder(slot: number, lane: Lane): void {
    const position = this.#columns.position[slot]!;
    if (position !== NONE) lane.reorderReady(slot);
  }

  /** Waiting claims of the queue are looked at again. */
  wake(queue: QueueLanes): void {
    if (queue.gained) return;
    queue.gained = true;
    this.#gained.push(queue);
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
      this.scheduled.push(slot);
      return;
    }
    lane.addReady(slot);
    this.wake(lane.queue);
  }
}

/** How far the jobs from `from` on, whose ids rise, are ready, have the shape and priority of the leader, and each rank behind the one before. */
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
