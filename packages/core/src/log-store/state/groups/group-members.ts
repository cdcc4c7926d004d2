import { PairingHeaps } from '../collections/pairing-heaps.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';

const NO_HEAP = -1;

/**
 * Orders the unfinished jobs of each group, whether or not its queue is ordered: marked jobs first, and then by
 * position. Dead jobs have a heap of their own, because it depends on the current settings whether they count.
 */
export class GroupMembers {
  readonly #columns: JobColumns;
  readonly #heaps = new PairingHeaps((first, second) => this.#isBefore(first, second));
  readonly #waiting = new SparseColumn('words');

  constructor(columns: JobColumns) {
    this.#columns = columns;
  }

  /** The number of scheduled and ready jobs. */
  waiting(group: number): number {
    return this.#waiting.at(group);
  }

  /** The slot of the group's first member, or NONE. */
  head(group: number, includesDead: boolean): number {
    const live = this.#heaps.first(heapOf(group, STATE.ready));
    const dead = includesDead ? this.#heaps.first(heapOf(group, STATE.dead)) : NONE;
    return dead === NONE || (live !== NONE && this.#isBefore(live, dead)) ? live : dead;
  }

  /** Call when a job changes its state. `STATE.free` stands for outside the group. */
  move(group: number, slot: number, from: number, to: number): void {
    this.#waiting.set(group, this.#waiting.at(group) + Number(isWaiting(to)) - Number(isWaiting(from)));
    const left = heapOf(group, from);
    const entered = heapOf(group, to);
    if (left === entered) return;
    if (left !== NO_HEAP) this.#heaps.remove(left, slot);
    if (entered !== NO_HEAP) this.#heaps.add(entered, slot);
  }

  /** Runs `change`, which may alter the job's position or mark, while the job is in no heap. */
  reorder(group: number, slot: number, change: () => void): void {
    const state = this.#columns.state[slot]!;
    this.move(group, slot, state, STATE.free);
    change();
    this.move(group, slot, STATE.free, state);
  }

  /** Positions can be equal only after a release that skips POSITION has written to the log. */
  #isBefore(first: number, second: number): boolean {
    const { groupPosition, id, marks } = this.#columns;
    if (marks.has(first) !== marks.has(second)) return marks.has(first);
    const distance = (groupPosition.at(first) || id[first]!) - (groupPosition.at(second) || id[second]!);
    return (distance || id[first]! - id[second]!) < 0;
  }
}

function isWaiting(state: number): boolean {
  return state === STATE.scheduled || state === STATE.ready;
}

function heapOf(group: number, state: number): number {
  if (isWaiting(state) || state === STATE.leased) return 2 * group;
  return state === STATE.dead ? 2 * group + 1 : NO_HEAP;
}
