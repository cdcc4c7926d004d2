import { IndexedHeap } from '../collections/indexed-heap.js';
import { SparseColumn } from '../collections/sparse-column.js';
import type { JobColumns } from '../jobs/job-columns.js';

/** The ready jobs of one lane, ordered by priority, then rank time, then id. */
export class ReadyHeap extends IndexedHeap {
  readonly #columns: JobColumns;

  constructor(columns: JobColumns) {
    super();
    this.#columns = columns;
  }

  protected override before(first: number, second: number): boolean {
    return ranksBefore(this.#columns, first, second);
  }

  protected override place(slot: number, position: number): void {
    this.#columns.position[slot] = position;
  }
}

/** Scheduled jobs, ordered by due time, then id. */
export class ScheduleHeap extends IndexedHeap {
  readonly #columns: JobColumns;

  constructor(columns: JobColumns) {
    super();
    this.#columns = columns;
  }

  protected override before(first: number, second: number): boolean {
    const { runAtMs, id } = this.#columns;
    const one = runAtMs[first]!;
    const other = runAtMs[second]!;
    return one === other ? id[first]! < id[second]! : one < other;
  }

  protected override place(slot: number, position: number): void {
    this.#columns.position[slot] = position;
  }
}

/** The jobs of all queues that have an expiry, ordered by expiry time, then id. */
export class ExpiryHeap extends IndexedHeap {
  readonly #columns: JobColumns;
  readonly #wasNoted = new SparseColumn('words');

  constructor(columns: JobColumns) {
    super();
    this.#columns = columns;
  }

  /** Stores the expiry of a hidden job. It takes effect with `enter`. */
  note(slot: number, expiresAtMs: number): void {
    this.#columns.setExpiry(slot, expiresAtMs);
    this.#wasNoted.set(slot, 1);
  }

  /** Whether the job was enqueued with an expiry, even if it has started since. */
  had(slot: number): boolean {
    return this.#wasNoted.at(slot) !== 0;
  }

  /** Call when a job is deleted or replaced. */
  forget(slot: number): void {
    this.#wasNoted.set(slot, 0);
  }

  /** Undoes `note` for a job that is still hidden. */
  takeBack(slot: number): void {
    this.#columns.clearExpiry(slot);
  }

  /** Does nothing for a job without an expiry. */
  enter(slot: number): void {
    if (this.has(slot)) this.push(slot);
  }

  /** Does nothing for a job without an expiry. */
  drop(slot: number): void {
    if (!this.has(slot)) return;
    this.removeAt(this.#columns.expiryPosition(slot));
    this.#columns.clearExpiry(slot);
  }

  has(slot: number): boolean {
    return this.#columns.expiresAtMs(slot) > 0;
  }

  isOver(slot: number, nowMs: number): boolean {
    const atMs = this.#columns.expiresAtMs(slot);
    return atMs > 0 && atMs <= nowMs;
  }

  /** Up to `limit` expired jobs, in order. If more have expired, these are not necessarily the earliest. */
  firstDue(nowMs: number, limit: number): number[] {
    const due: number[] = [];
    this.visitDown((slot) => {
      if (due.length === limit || !this.isOver(slot, nowMs)) return false;
      due.push(slot);
      return true;
    });
    return due.sort((first, second) => (this.before(first, second) ? -1 : 1));
  }

  /** Wall-clock time of the next expiry, or Infinity. */
  get nextMs(): number {
    return this.size === 0 ? Number.POSITIVE_INFINITY : this.#columns.expiresAtMs(this.top);
  }

  protected override before(first: number, second: number): boolean {
    const { id } = this.#columns;
    const one = this.#columns.expiresAtMs(first);
    const other = this.#columns.expiresAtMs(second);
    return one === other ? id[first]! < id[second]! : one < other;
  }

  protected override place(slot: number, position: number): void {
    this.#columns.placeExpiry(slot, position);
  }
}

/** The order in which ready jobs are claimed. */
export function ranksBefore(columns: JobColumns, first: number, second: number): boolean {
  const priority = columns.priority[first]!;
  const otherPriority = columns.priority[second]!;
  if (priority !== otherPriority) return priority < otherPriority;
  const rankAt = columns.rankAtMs[first]!;
  const otherRankAt = columns.rankAtMs[second]!;
  if (rankAt !== otherRankAt) return rankAt < otherRankAt;
  return columns.id[first]! < columns.id[second]!;
}
