import { NONE } from '../jobs/job-columns.js';
import type { Lane } from './lane.js';

const BATCHES = 64;
const BATCH_SLOTS = 256;

/**
 * Groups a mixed stream of jobs into batches by lane, preserving the order within each lane. With more than 64 lanes,
 * some share a batch.
 */
export class LaneBatches {
  readonly #shapeOf: Uint32Array;
  readonly #laneOf: (slot: number) => Lane;
  readonly #take: (slots: Uint32Array) => void;
  readonly #slots = new Uint32Array(BATCHES * BATCH_SLOTS);
  readonly #counts = new Int32Array(BATCHES);
  readonly #batchOfLane = new Map<Lane, number>();
  readonly #batchOfShape: (number | undefined)[] = [];

  /**
   * @param shapeOf shape index by slot
   * @param take receives each batch, which is valid only during the call
   */
  constructor(shapeOf: Uint32Array, laneOf: (slot: number) => Lane, take: (slots: Uint32Array) => void) {
    this.#shapeOf = shapeOf;
    this.#laneOf = laneOf;
    this.#take = take;
  }

  /** `slots` may contain NONE. */
  add(slots: Uint32Array): void {
    if (!this.#areOfOneShape(slots)) {
      this.#sort(slots);
      return;
    }
    const batch = this.#batchFor(slots[0]!);
    if (this.#counts[batch]! > 0) this.#handOver(batch);
    this.#take(slots);
  }

  #areOfOneShape(slots: Uint32Array): boolean {
    if (slots.length === 0 || slots[0] === NONE) return false;
    const shapeOf = this.#shapeOf;
    const shape = shapeOf[slots[0]!];
    for (let index = 1; index < slots.length; index++) {
      const slot = slots[index]!;
      if (slot === NONE || shapeOf[slot] !== shape) return false;
    }
    return true;
  }

  #sort(slots: Uint32Array): void {
    const shapeOf = this.#shapeOf;
    const batchOfShape = this.#batchOfShape;
    const counts = this.#counts;
    const into = this.#slots;
    for (let index = 0; index < slots.length; index++) {
      const slot = slots[index]!;
      if (slot === NONE) continue;
      const batch = batchOfShape[shapeOf[slot]!] ?? this.#batchFor(slot);
      const count = counts[batch]!++;
      into[batch * BATCH_SLOTS + count] = slot;
      if (count + 1 === BATCH_SLOTS) this.#handOver(batch);
    }
  }

  /** Flushes the remaining batches. */
  end(): void {
    for (let batch = 0; batch < BATCHES; batch++) if (this.#counts[batch]! > 0) this.#handOver(batch);
  }

  #batchFor(slot: number): number {
    const lane = this.#laneOf(slot);
    const batch = this.#batchOfLane.get(lane) ?? this.#batchOfLane.size % BATCHES;
    this.#batchOfLane.set(lane, batch);
    this.#batchOfShape[this.#shapeOf[slot]!] = batch;
    return batch;
  }

  #handOver(batch: number): void {
    const from = batch * BATCH_SLOTS;
    this.#take(this.#slots.subarray(from, from + this.#counts[batch]!));
    this.#counts[batch] = 0;
  }
}
