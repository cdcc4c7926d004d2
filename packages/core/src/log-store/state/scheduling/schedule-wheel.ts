import { BucketCells } from '../collections/bucket-cells.js';
import { RingBits } from '../collections/ring-bits.js';
import type { JobColumns } from '../jobs/job-columns.js';
import { ScheduleHeap } from './job-heaps.js';

/** The wheel's resolution. Only the heap orders jobs within a tick. */
const TICK_MS = 1024;
/** Falls in the year 2109. All later times share the last bucket. */
const TICK_MAX = 2 ** 32 - 1;
/** Bucket width per level, as log2 of ticks: about a second, four minutes, eighteen hours and half a year. */
const SHIFTS = [0, 8, 16, 24] as const;
/** Buckets per level. A level spans two buckets of the next level, so those can be cascaded ahead of time. */
const RING = 512;
/** Flag in a job's `position`: the other bits are a bucket cell rather than a heap position. */
const IN_BUCKET = 2 ** 30;

/**
 * A hierarchical timing wheel for the scheduled jobs of all queues, ordered by due time, then id. Only jobs that are
 * due soon are in a heap. The rest are in unordered buckets, each level coarser than the last. A bucket cascades into
 * finer buckets, and the finest into the heap. Insertion and removal therefore do not depend on the number of later
 * jobs, and a job moves at most four times.
 *
 * A bucket starts to cascade half its width ahead of time, in steps, so that a large bucket does not block the engine.
 * If that falls behind (the process slept or the clock jumped), `advance` finishes it at once: due jobs are always in
 * the heap.
 *
 * The wheel never turns back. While the clock is behind the wheel, new jobs go into the heap, which is slower but
 * correct.
 */
export class ScheduleWheel {
  readonly #columns: JobColumns;
  readonly #near: ScheduleHeap;
  readonly #far: FarCells;
  readonly #taken = SHIFTS.map(() => new RingBits(RING));
  /** Jobs due in this tick or earlier are in the heap. */
  #reachedTick = 0;
  /** A lower bound on the start of the next non-empty bucket. It may be early if jobs were removed. */
  #nextTick = Number.POSITIVE_INFINITY;
  /** A lower bound on the time at which the next bucket can start to cascade, and that bucket's level. */
  #nextStepMs = Number.POSITIVE_INFINITY;
  #nextStepLevel = 0;

  constructor(columns: JobColumns) {
    this.#columns = columns;
    this.#near = new ScheduleHeap(columns);
    this.#far = new FarCells(columns);
  }

  get size(): number {
    return this.#near.size + this.#far.cellsInUse;
  }

  /** The number of jobs not yet in the heap. */
  get inBuckets(): number {
    return this.#far.cellsInUse;
  }

  /** The earliest due job, if any. Call `advance(nowMs)` first. */
  firstDue(nowMs: number): number | undefined {
    if (this.#near.size === 0) return undefined;
    const slot = this.#near.top;
    return this.#columns.runAtMs[slot]! <= nowMs ? slot : undefined;
  }

  /** The wall-clock time at which `advance` next has work or a job becomes due. Infinity if the wheel is empty. */
  get nextMs(): number {
    if (this.size === 0) return Number.POSITIVE_INFINITY;
    const dueMs = this.#near.size === 0 ? Number.POSITIVE_INFINITY : this.#columns.runAtMs[this.#near.top]!;
    return Math.min(dueMs, this.#nextStepMs);
  }

  push(slot: number): void {
    if (this.size === 0) this.#startAt(tickOf(this.#columns.enqueuedAtMs[slot]!));
    this.#place(slot);
  }

  remove(slot: number): void {
    const position = this.#columns.position[slot]!;
    if (position < IN_BUCKET) {
      this.#near.removeAt(position);
      return;
    }
    const bucket = this.#far.removeFrom(position - IN_BUCKET);
    if (this.#far.isEmpty(bucket)) this.#taken[levelOf(bucket)]!.clear(bucket % RING);
  }

  /** Moves all due jobs into the heap, and cascades at most `movesMax` other jobs ahead of time. */
  advance(nowMs: number, movesMax: number): void {
    const tick = tickOf(nowMs);
    while (this.#nextTick <= tick) this.#reach(this.#nextTick);
    this.#reachedTick = Math.max(this.#reachedTick, tick);
    let left = movesMax;
    while (left > 0 && this.#nextStepMs <= nowMs) left -= this.#cascade(nowMs, left);
  }

  #startAt(tick: number): void {
    this.#reachedTick = tick;
    this.#nextTick = Number.POSITIVE_INFINITY;
    this.#nextStepMs = Number.POSITIVE_INFINITY;
  }

  #place(slot: number): void {
    const tick = tickOf(this.#columns.runAtMs[slot]!);
    const reached = this.#reachedTick;
    if (tick <= reached) {
      this.#near.push(slot);
      return;
    }
    let level = 0;
    while ((tick >>> SHIFTS[level]!) - (reached >>> SHIFTS[level]!) >= RING) level++;
    const place = (tick >>> SHIFTS[level]!) % RING;
    const bucket = level * RING + place;
    if (this.#far.isEmpty(bucket)) {
      this.#taken[level]!.set(place);
      this.#expect(level, tick);
    }
    this.#far.addTo(bucket, slot);
  }

  /** Updates the next tick and step time for the bucket at `level` that contains `tick`. */
  #expect(level: number, tick: number): void {
    const startTick = ((tick >>> SHIFTS[level]!) << SHIFTS[level]!) >>> 0;
    this.#nextTick = Math.min(this.#nextTick, startTick);
    const stepMs = (startTick - 2 ** SHIFTS[level]! / 2) * TICK_MS;
    if (stepMs >= this.#nextStepMs) return;
    this.#nextStepMs = stepMs;
    this.#nextStepLevel = level;
  }

  /** Recomputes the next tick and step time. */
  #plan(): void {
    this.#nextTick = Number.POSITIVE_INFINITY;
    this.#nextStepMs = Number.POSITIVE_INFINITY;
    for (let level = 0; level < SHIFTS.length; level++) {
      const number = this.#nextNumber(level);
      if (number !== undefined) this.#expect(level, number * 2 ** SHIFTS[level]!);
    }
  }

  /** The start of the level's next non-empty bucket, in units of the level's bucket width. */
  #nextNumber(level: number): number | undefined {
    const reached = this.#reachedTick >>> SHIFTS[level]!;
    const steps = this.#taken[level]!.stepsToNext(reached % RING);
    return steps === 0 ? undefined : reached + steps;
  }

  /** Advances to `tick` and empties the buckets that start there. */
  #reach(tick: number): void {
    this.#reachedTick = Math.max(this.#reachedTick, tick);
    for (let level = SHIFTS.length - 1; level >= 0; level--) {
      this.#empty(level, (tick >>> SHIFTS[level]!) % RING, Number.POSITIVE_INFINITY);
    }
    this.#plan();
  }

  /** Cascades jobs from a bucket ahead of time. @returns how many */
  #cascade(nowMs: number, movesMax: number): number {
    const level = this.#nextStepLevel;
    const number = this.#nextNumber(level);
    const isMeant = number !== undefined && this.#isStepDue(number, nowMs);
    const moved = isMeant ? this.#empty(level, number % RING, movesMax) : 0;
    if (moved < movesMax || this.#nextNumber(level) !== number) this.#plan();
    return moved;
  }

  #isStepDue(number: number, nowMs: number): boolean {
    return (number - 0.5) * 2 ** SHIFTS[this.#nextStepLevel]! * TICK_MS <= nowMs;
  }

  #empty(level: number, place: number, movesMax: number): number {
    const bucket = level * RING + place;
    let moved = 0;
    for (; moved < movesMax && !this.#far.isEmpty(bucket); moved++) {
      const slot = this.#far.takeFrom(bucket);
      // Jobs in the finest level go straight to the heap, even if their tick has not been reached.
      if (level === 0) this.#near.push(slot);
      else this.#place(slot);
    }
    if (this.#far.isEmpty(bucket)) this.#taken[level]!.clear(place);
    return moved;
  }
}

class FarCells extends BucketCells {
  readonly #columns: JobColumns;

  constructor(columns: JobColumns) {
    super(SHIFTS.length * RING);
    this.#columns = columns;
  }

  protected override placeInCell(slot: number, cell: number): void {
    this.#columns.position[slot] = IN_BUCKET + cell;
  }
}

function levelOf(bucket: number): number {
  return Math.floor(bucket / RING);
}

function tickOf(atMs: number): number {
  return Math.min(Math.max(0, Math.floor(atMs / TICK_MS)), TICK_MAX);
}
