import { IndexedHeap } from '../collections/indexed-heap.js';
import type { JobColumns } from '../jobs/job-columns.js';
import type { Lane } from './lane.js';

/** A source of ready jobs: one lane, or several lanes in claim order. */
export interface LaneSource {
  /** The lane whose first job is next to be claimed. `undefined` if no job can be claimed. */
  readonly first: Lane | undefined;
}

/** A source, and the rank that its first job had when the heap last read it. */
interface Entry {
  readonly name: string;
  readonly number: number;
  source: LaneSource;
  position: number;
  priority: number;
  rankAtMs: number;
  id: number;
}

/**
 * Merges sources in claim order, in O(log n) per job.
 *
 * Invariant: every source with a claimable job has an entry that ranks no later than that job. The owner therefore
 * calls `offer` only when a source may have moved forward. A source that moved back or became empty, which is what a
 * claim, a cancel or a pause does, is repositioned when it reaches the top.
 */
export class MergedLanes extends IndexedHeap implements LaneSource {
  readonly #columns: JobColumns;
  readonly #byName = new Map<string, Entry>();
  /** Indexed by entry number. */
  readonly #entries: (Entry | undefined)[] = [];
  readonly #freeNumbers: number[] = [];

  constructor(columns: JobColumns) {
    super();
    this.#columns = columns;
  }

  get first(): Lane | undefined {
    while (this.size > 0) {
      const entry = this.#entries[this.top]!;
      const lane = entry.source.first;
      if (lane === undefined) this.#remove(entry);
      else if (this.size > 1 && this.#readRank(entry, lane)) this.reorder(entry.position);
      else return lane;
    }
    return undefined;
  }

  /** Adds or repositions a source. It replaces any other source with the same name. */
  offer(name: string, source: LaneSource): void {
    const lane = source.first;
    if (lane === undefined) return;
    const known = this.#byName.get(name);
    if (known !== undefined) {
      known.source = source;
      if (this.#readRank(known, lane)) this.reorder(known.position);
      return;
    }
    const number = this.#freeNumbers.pop() ?? this.#entries.length;
    const entry = { name, number, source, position: 0, priority: 0, rankAtMs: 0, id: 0 };
    this.#readRank(entry, lane);
    this.#entries[number] = entry;
    this.#byName.set(name, entry);
    this.push(number);
  }

  /** Copies the rank of the lane's first job to the entry, and returns whether it differed. */
  #readRank(entry: Entry, lane: Lane): boolean {
    const slot = lane.ready.top;
    const priority = this.#columns.priority[slot]!;
    const rankAtMs = this.#columns.rankAtMs[slot]!;
    const id = this.#columns.id[slot]!;
    if (id === entry.id && priority === entry.priority && rankAtMs === entry.rankAtMs) return false;
    entry.priority = priority;
    entry.rankAtMs = rankAtMs;
    entry.id = id;
    return true;
  }

  #remove({ name, number, position }: Entry): void {
    this.removeAt(position);
    this.#byName.delete(name);
    this.#entries[number] = undefined;
    this.#freeNumbers.push(number);
  }

  /** The order of `ranksBefore`, on the copied ranks. */
  protected override before(first: number, second: number): boolean {
    const one = this.#entries[first]!;
    const other = this.#entries[second]!;
    if (one.priority !== other.priority) return one.priority < other.priority;
    return one.rankAtMs === other.rankAtMs ? one.id < other.id : one.rankAtMs < other.rankAtMs;
  }

  protected override place(number: number, position: number): void {
    this.#entries[number]!.position = position;
  }
}
