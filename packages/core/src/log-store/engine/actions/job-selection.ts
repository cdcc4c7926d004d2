import { countJobs, type ScanFilter } from '../../state/jobs/job-scan.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Lane } from '../../state/scheduling/lane.js';

/**
 * A snapshot of the ids of all jobs that were in a given state when the selection was created. A full table scan would
 * block other calls, so the scan is incremental, and a table watcher accounts for jobs that change meanwhile.
 */
export class JobSelection {
  readonly #table: JobTable;
  readonly #state: number;
  readonly #isWanted: (lane: Lane) => boolean;
  /** Filled from the back with jobs found by the scan, and from the front with jobs that left the state before it. */
  readonly #ids: Float64Array;
  #foundFrom: number;
  #left = 0;
  /** The scan runs downwards and has covered all ids from this one up. */
  #belowId: number;
  /** Ids not yet scanned whose state has changed since the selection was created. */
  readonly #changed = new Set<number>();
  readonly #stopWatching: () => void;
  #isDone = false;

  constructor(table: JobTable, filter: ScanFilter & { readonly state: number }) {
    this.#table = table;
    this.#state = filter.state;
    this.#isWanted = laneTest(table, filter);
    this.#ids = new Float64Array(countJobs(table, filter));
    this.#foundFrom = this.#ids.length;
    this.#belowId = table.shownBelowId;
    this.#stopWatching = table.ids.watch((id, slot, state) => this.#leaves(id, slot, state));
  }

  /**
   * Returns the ids once `isDone`: first the jobs that left the state before they were scanned, then the rest, oldest
   * first.
   */
  take(): Float64Array {
    this.#ids.copyWithin(this.#left, this.#foundFrom);
    return this.#ids.subarray(0, this.#left + this.#ids.length - this.#foundFrom);
  }

  get isDone(): boolean {
    return this.#isDone;
  }

  /** Scans up to `placesMax` slots and returns how many it scanned. */
  scan(placesMax: number): number {
    const { columns, ids } = this.#table;
    let scanned = 0;
    let nextBelowId = 0;
    ids.walkDown(this.#belowId, this.#state, (slot) => {
      if (this.#left === this.#foundFrom) return false;
      const id = columns.id[slot]!;
      if (scanned === placesMax) {
        nextBelowId = id + 1;
        return false;
      }
      scanned++;
      if (columns.state[slot] === this.#state && this.#isSelected(id, slot)) this.#ids[--this.#foundFrom] = id;
      return true;
    });
    this.#belowId = nextBelowId;
    if (nextBelowId === 0) this.#end();
    return scanned;
  }

  #end(): void {
    this.#isDone = true;
    this.#stopWatching();
  }

  #isSelected(id: number, slot: number): boolean {
    return !this.#changed.has(id) && this.#isWanted(this.#table.shapeOf(slot).lane);
  }

  /** A job's first state change reveals the state that it had when the selection was created. */
  #leaves(id: number, slot: number, state: number): void {
    if (id >= this.#belowId || this.#changed.has(id)) return;
    this.#changed.add(id);
    const wasSelected = state === this.#state && this.#isWanted(this.#table.shapeOf(slot).lane);
    if (wasSelected && this.#left < this.#foundFrom) this.#ids[this.#left++] = id;
  }
}

/** Resolves the queue name once instead of comparing it for every job. */
function laneTest({ shapes }: JobTable, { queue: queueName, name }: ScanFilter): (lane: Lane) => boolean {
  if (queueName === undefined) return (lane) => !lane.queue.isInternal && (name === undefined || lane.name === name);
  const queue = shapes.queue(queueName);
  return (lane) => lane.queue === queue && (name === undefined || lane.name === name);
}
