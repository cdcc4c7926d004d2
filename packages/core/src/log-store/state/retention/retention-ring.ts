import type { ResolvedBounds } from '@holdfast/contract';
import { exceedsBounds, keptUntilMs } from '@holdfast/contract/internal';
import { NONE } from '../jobs/job-columns.js';

/** All capacities are powers of two. */
const FIRST_CAPACITY = 16;
/** Shared by the many rings that have never held a job. */
const NO_SLOTS = new Uint32Array(0);
const NO_NUMBERS = new Float64Array(0);

/**
 * The retained jobs of one queue in one final state, in end order (see EndOrder). Each entry also stores a token: that
 * of the ack for a completed job, or the DeadGroups cell number for a dead job (0 means none).
 *
 * The count limit for completed and cancelled jobs is enforced on every push. Evictions then follow from the records
 * alone, so a replay with the same limit keeps the same jobs. All other evictions (by age, by bytes, and any eviction
 * of dead jobs, which can be redriven) need a record of their own. `belowDue` computes its bound.
 */
export class RetentionRing {
  readonly queue: string;
  readonly state: number;
  /** Owned by RetentionHeap: when to call `belowDue` next, and the ring's position and number in that heap. */
  dueMs = Number.POSITIVE_INFINITY;
  duePosition = NONE;
  number = NONE;
  #bounds: ResolvedBounds;
  /** The number of jobs that fit before a push evicts one. */
  #kept: number;
  #slots = NO_SLOTS;
  #tokens = NO_NUMBERS;
  #orders = NO_NUMBERS;
  /** The bytes of each job that count toward the limit. */
  #sizes = NO_SLOTS;
  #bytes = 0;
  /** Every evicted job has a lower order. */
  #forgottenBelow = 0;
  /** The ring occupies `#span` positions from here on, some of which may be holes. */
  #oldest = 0;
  #span = 0;
  #size = 0;
  /** Entries from this index on are in arrival order. They are sorted when the oldest job is needed. */
  #unsorted: { readonly from: number; readonly place: (slot: number, position: number) => void } | undefined;

  /** @param kept the count limit that is enforced without writing a record */
  constructor(queue: string, state: number, bounds: ResolvedBounds, kept: number) {
    this.queue = queue;
    this.state = state;
    this.#bounds = bounds;
    this.#kept = kept;
  }

  /** Evicts nothing. `belowDue` finds the jobs that exceed the new bounds. */
  setBounds(bounds: ResolvedBounds): void {
    this.#bounds = bounds;
    if (Number.isFinite(this.#kept)) this.#kept = bounds.count;
  }

  /** Whether pushes may have evicted jobs that `bounds` would have kept. */
  keptFewerThan({ count }: ResolvedBounds): boolean {
    return count > this.#kept && (!this.keeps || this.#forgottenBelow > 0);
  }

  /** Whether the ring holds more jobs than pushes under its current bounds would have left. */
  get isOverfull(): boolean {
    return this.#size > this.#kept;
  }

  get size(): number {
    return this.#size;
  }

  /** The retained job that finished first, or NONE. */
  get oldest(): number {
    if (this.#size === 0) return NONE;
    this.#dropHoles();
    return this.#slots[this.#oldest]!;
  }

  /** Call before `push`. If the ring is full, removes the oldest job and returns its slot. Otherwise returns NONE. */
  takeOverflow(): number {
    if (this.#size < this.#kept || this.#size === 0) return NONE;
    this.#dropHoles();
    this.#forgottenBelow = Math.max(this.#forgottenBelow, this.#orders[this.#oldest]! + 1);
    return this.#takeOldest();
  }

  get forgottenBelow(): number {
    return this.#forgottenBelow;
  }

  /**
   * Applies the bound of a FORGOTTEN record: removes and returns the next job below `order`. Call until it returns
   * NONE.
   */
  takeBelow(order: number): number {
    this.#forgottenBelow = Math.max(this.#forgottenBelow, order);
    if (this.#size === 0) return NONE;
    this.#dropHoles();
    return this.#orders[this.#oldest]! < order ? this.#takeOldest() : NONE;
  }

  /** Whether a job with this order has been evicted, or would be evicted immediately. */
  isPast(order: number): boolean {
    if (!this.keeps || order < this.#forgottenBelow) return true;
    if (this.#size < this.#kept) return false;
    this.#dropHoles();
    return order < this.#orders[this.#oldest]!;
  }

  /** Whether the ring retains any jobs. */
  get keeps(): boolean {
    return this.#kept > 0;
  }

  /**
   * Adds a job. It is usually the latest to finish, but replay also finds earlier ones in MOVE records. `place` is
   * called with the position of this job, and of every job that moves now or during `sort`.
   */
  push(
    slot: number,
    token: number,
    order: number,
    bytes: number,
    place: (slot: number, position: number) => void,
  ): void {
    if (this.#span === this.#slots.length) this.#compactOrGrow(place);
    const rank = this.#span++;
    if (rank > 0 && this.#orders[this.#at(rank - 1)]! > order) this.#unsorted ??= { from: rank, place };
    this.#put(this.#at(rank), slot, token, order, bytes);
    this.#size++;
    this.#bytes += bytes;
    place(slot, this.#at(rank));
  }

  /**
   * Merges all out-of-order entries in one pass. Inserting them one at a time would shift all later entries each time.
   */
  sort(): void {
    if (this.#unsorted === undefined) return;
    const { from, place } = this.#unsorted;
    this.#unsorted = undefined;
    const late = Array.from({ length: this.#span - from }, (_, index) => this.#entry(from + index));
    late.sort((one, other) => one.order - other.order);
    for (let rank = from - 1; late.length > 0;) {
      const to = this.#at(rank + late.length);
      const endedLater = rank >= 0 && this.#orders[this.#at(rank)]! > late.at(-1)!.order;
      const { slot, token, order, bytes } = endedLater ? this.#entry(rank--) : late.pop()!;
      this.#put(to, slot, token, order, bytes);
      if (slot !== NONE) place(slot, to);
    }
  }

  /** The retained jobs, in end order unless the ring is unsorted. */
  slots(): number[] {
    const slots = Array.from({ length: this.#span }, (_, rank) => this.#slots[this.#at(rank)]!);
    return slots.filter((slot) => slot !== NONE);
  }

  /** Visits the retained jobs from one end, until `visit` returns false. */
  walk(from: 'oldest' | 'newest', visit: (slot: number, token: number, order: number) => boolean): void {
    this.sort();
    for (let index = 0; index < this.#span; index++) {
      const at = this.#at(from === 'oldest' ? index : this.#span - 1 - index);
      if (this.#slots[at] !== NONE && !visit(this.#slots[at]!, this.#tokens[at]!, this.#orders[at]!)) return;
    }
  }

  /** The retained jobs with a lower order, oldest first. */
  *slotsBelow(order: number): Generator<number> {
    this.sort();
    for (let rank = 0; rank < this.#span && this.#orders[this.#at(rank)]! < order; rank++) {
      const slot = this.#slots[this.#at(rank)]!;
      if (slot !== NONE) yield slot;
    }
  }

  #entry(rank: number) {
    const at = this.#at(rank);
    return { slot: this.#slots[at]!, token: this.#tokens[at]!, order: this.#orders[at]!, bytes: this.#sizes[at]! };
  }

  resize(position: number, byBytes: number): void {
    this.#sizes[position]! += byBytes;
    this.#bytes += byBytes;
  }

  /** The number of the jobs below `order` that have not reached the age limit. */
  countYoungBelow(order: number, nowMs: number, endedAtMs: Float64Array): number {
    const isYoung = (slot: number): boolean => (this.keptUntilMs(endedAtMs[slot]!) ?? Infinity) > nowMs;
    return this.slotsBelow(order).filter(isYoung).toArray().length;
  }

  /** Removes a job ahead of retention, leaving a hole. */
  removeAt(position: number): void {
    this.#slots[position] = NONE;
    this.#size--;
    this.#bytes -= this.#sizes[position]!;
  }

  /** The wall-clock time at which a job reaches the age limit, or `undefined` if there is no age limit. */
  keptUntilMs(endedAtMs: number): number | undefined {
    const { ageMs } = this.#bounds;
    return ageMs === null ? undefined : keptUntilMs(endedAtMs, ageMs);
  }

  /** Whether a job exceeds a limit regardless of the other jobs. */
  isBeyondBounds(position: number, endedAtMs: number, nowMs: number): boolean {
    const untilMs = this.keptUntilMs(endedAtMs) ?? Number.POSITIVE_INFINITY;
    return untilMs <= nowMs || this.#exceeds(1, this.#sizes[position]!);
  }

  /** The earliest time at which the job just pushed, which finished at `endedAtMs`, can cause an eviction. */
  nextDueMs(endedAtMs: number): number {
    if (this.#exceeds(this.#size, this.#bytes)) return 0;
    return this.keptUntilMs(endedAtMs) ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Finds up to `limit` jobs to evict now. A job that appears to finish in the future, because the clock was set back,
   * is treated as being as old as the jobs after it.
   * @returns `below`, the order below which to evict (0 for none), and `nextMs`, the time of the next check, which is
   *   in the future if there is nothing to evict
   */
  belowDue(nowMs: number, limit: number, endedAtMs: Float64Array): { readonly below: number; readonly nextMs: number } {
    this.sort();
    let below = 0;
    let belowLimit = 0;
    let seen = 0;
    let bytes = this.#bytes;
    for (let rank = 0; rank < this.#span; rank++) {
      const position = this.#at(rank);
      const slot = this.#slots[position]!;
      if (slot === NONE) continue;
      const untilMs = this.keptUntilMs(endedAtMs[slot]!) ?? Number.POSITIVE_INFINITY;
      const isOver = this.#exceeds(this.#size - seen, bytes);
      const inFuture = endedAtMs[slot]! > nowMs;
      if (!isOver && !inFuture && untilMs > nowMs) return { below, nextMs: this.#nextCheckMs(nowMs, untilMs) };
      const mustGo = isOver || !inFuture;
      if (seen >= limit && (below > 0 || mustGo)) return { below: below > 0 ? below : belowLimit, nextMs: 0 };
      if (seen++ < limit) belowLimit = this.#orders[position]! + 1;
      bytes -= this.#sizes[position]!;
      if (mustGo) below = belowLimit;
    }
    return {
      below,
      nextMs: seen === 0 ? Number.POSITIVE_INFINITY : this.#nextCheckMs(nowMs, Number.POSITIVE_INFINITY),
    };
  }

  /** Caps the wait at the age limit, because jobs that appear to finish in the future may be followed by older ones. */
  #nextCheckMs(nowMs: number, untilMs: number): number {
    return Math.min(untilMs, this.keptUntilMs(nowMs) ?? untilMs);
  }

  #exceeds(size: number, bytes: number): boolean {
    return exceedsBounds(this.#bounds, size, bytes);
  }

  tokenAt(position: number): number {
    return this.#tokens[position]!;
  }

  orderAt(position: number): number {
    return this.#orders[position]!;
  }

  #at(rank: number): number {
    return (this.#oldest + rank) & (this.#slots.length - 1);
  }

  #put(position: number, slot: number, token: number, order: number, bytes: number): void {
    this.#slots[position] = slot;
    this.#tokens[position] = token;
    this.#orders[position] = order;
    this.#sizes[position] = bytes;
  }

  /** The ring must not be empty. */
  #dropHoles(): void {
    this.sort();
    while (this.#slots[this.#oldest] === NONE) this.#shrink();
  }

  #takeOldest(): number {
    const slot = this.#slots[this.#oldest]!;
    this.#bytes -= this.#sizes[this.#oldest]!;
    this.#shrink();
    this.#size--;
    return slot;
  }

  #shrink(): void {
    this.#oldest = this.#at(1);
    this.#span--;
  }

  /** Closes the holes, and grows the ring if more than half of it is in use. */
  #compactOrGrow(place: (slot: number, position: number) => void): void {
    this.sort();
    const before = this.#slots.length;
    const capacity = Math.max(FIRST_CAPACITY, this.#size > before / 2 ? before * 2 : before);
    const slots = new Uint32Array(capacity);
    const tokens = new Float64Array(capacity);
    const orders = new Float64Array(capacity);
    const sizes = new Uint32Array(capacity);
    let position = 0;
    for (let index = 0; index < this.#span; index++) {
      const from = this.#at(index);
      const slot = this.#slots[from]!;
      if (slot === NONE) continue;
      slots[position] = slot;
      tokens[position] = this.#tokens[from]!;
      orders[position] = this.#orders[from]!;
      sizes[position] = this.#sizes[from]!;
      place(slot, position++);
    }
    this.#oldest = 0;
    this.#span = position;
    this.#slots = slots;
    this.#tokens = tokens;
    this.#orders = orders;
    this.#sizes = sizes;
  }
}
