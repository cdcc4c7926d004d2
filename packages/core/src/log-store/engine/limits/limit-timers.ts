import { IndexedHeap } from '../../state/collections/indexed-heap.js';
import { SparseColumn } from '../../state/collections/sparse-column.js';
import type { QueueLanes } from '../../state/scheduling/lane.js';
import type { WaitingJobs } from '../../state/scheduling/waiting-jobs.js';

/** Groups that are rechecked per call, which takes a few milliseconds. If more are due, the next turn follows. */
const DUE_GROUPS_MAX = 10_000;

class GroupTimes extends IndexedHeap {
  /** Indexed by group. 0 while it is not in the heap. */
  readonly #atMs = new SparseColumn('doubles');
  readonly #position = new SparseColumn('words');

  get nextMs(): number {
    return this.size === 0 ? Number.POSITIVE_INFINITY : this.#atMs.at(this.top);
  }

  /** Keeps the earlier time if the group already has one. */
  set(group: number, atMs: number): void {
    const knownMs = this.#atMs.at(group);
    if (knownMs !== 0 && knownMs <= atMs) return;
    this.#atMs.set(group, atMs);
    if (knownMs === 0) this.push(group);
    else this.reorder(this.#position.at(group));
  }

  shift(): number {
    const group = this.top;
    this.removeAt(0);
    this.#atMs.set(group, 0);
    return group;
  }

  protected override before(first: number, second: number): boolean {
    const one = this.#atMs.at(first);
    const other = this.#atMs.at(second);
    return one === other ? first < second : one < other;
  }

  protected override place(group: number, position: number): void {
    this.#position.set(group, position);
  }
}

/**
 * The wall-clock times at which blocked queues and groups must be checked again. An unnecessary check is harmless, so a
 * time is never cancelled, even if the group's number is reused.
 */
export class LimitTimers {
  readonly #waiting: WaitingJobs;
  readonly #groups = new GroupTimes();
  readonly #queues = new Map<QueueLanes, number>();
  #nextQueueMs = Number.POSITIVE_INFINITY;
  /** The latest time that was seen, which reveals a clock that was set back. */
  #seenMs = 0;

  constructor(waiting: WaitingJobs) {
    this.#waiting = waiting;
  }

  get nextMs(): number {
    return Math.min(this.#groups.nextMs, this.#nextQueueMs);
  }

  setForGroup(group: number, atMs: number, nowMs: number): void {
    this.#seenMs = Math.max(this.#seenMs, nowMs);
    if (atMs !== Number.POSITIVE_INFINITY) this.#groups.set(group, atMs);
  }

  setForQueue(queue: QueueLanes, atMs: number, nowMs: number): void {
    this.#seenMs = Math.max(this.#seenMs, nowMs);
    if (atMs >= (this.#queues.get(queue) ?? Number.POSITIVE_INFINITY)) return;
    this.#queues.set(queue, atMs);
    this.#nextQueueMs = Math.min(this.#nextQueueMs, atMs);
  }

  /** After the clock was set back, all are due: starts in the future then count as starts of now. */
  recheckDue(nowMs: number): void {
    const isSetBack = nowMs < this.#seenMs;
    const dueMs = isSetBack ? Number.MAX_VALUE : nowMs;
    this.#seenMs = nowMs;
    for (let count = 0; this.#groups.nextMs <= dueMs && (isSetBack || count < DUE_GROUPS_MAX); count++) {
      this.#waiting.recheckGroup(this.#groups.shift());
    }
    if (this.#nextQueueMs > dueMs) return;
    this.#nextQueueMs = Number.POSITIVE_INFINITY;
    for (const [queue, atMs] of this.#queues) {
      if (atMs > dueMs) {
        this.#nextQueueMs = Math.min(this.#nextQueueMs, atMs);
      } else {
        this.#queues.delete(queue);
        this.#waiting.recheck(queue);
      }
    }
  }
}
