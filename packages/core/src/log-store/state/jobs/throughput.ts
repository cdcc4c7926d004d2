import type { QueueThroughput } from '@holdfast/contract';

const STEP_MS = 10_000;
const STEPS = 60;

const ENQUEUED = 0;
const COMPLETED = 1;
const FAILED = 2;

/** Shared by all empty series, so that reporting many idle queues costs neither time nor memory. */
const NOTHING: readonly number[] = Object.freeze(new Array<number>(STEPS).fill(0));

/**
 * A queue's throughput over the last ten minutes, in ten-second steps. It uses record timestamps, so replay restores
 * the same counts, except for records that compaction deleted. Setting the clock back by more than ten minutes resets
 * the counts. A series with no events in that time has no ring.
 */
export class ThroughputRings {
  /** One ring each for enqueued, completed and failed jobs, indexed by step number modulo STEPS. */
  readonly #rings: (Uint32Array | undefined)[] = [undefined, undefined, undefined];
  /** The newest step (time / STEP_MS) in which anything was counted. */
  #head = 0;

  countEnqueued(atMs: number, jobs = 1): void {
    this.#count(ENQUEUED, atMs, jobs);
  }

  countCompleted(atMs: number): void {
    this.#count(COMPLETED, atMs, 1);
  }

  countFailed(atMs: number): void {
    this.#count(FAILED, atMs, 1);
  }

  /**
   * Returns the window that ends at `nowMs`, oldest step first. If the clock was set back, the window ends at the
   * newest counted step instead. The result does not depend on earlier reads, so it is the same after a replay.
   */
  read(nowMs: number): QueueThroughput {
    const step = Math.floor(nowMs / STEP_MS);
    if (step >= this.#head + STEPS) this.#rings.fill(undefined);
    const last = this.#holds(step) ? this.#head : step;
    const first = last - STEPS + 1;
    return {
      fromMs: first * STEP_MS,
      stepMs: STEP_MS,
      enqueued: this.#unrolled(ENQUEUED, first),
      completed: this.#unrolled(COMPLETED, first),
      failed: this.#unrolled(FAILED, first),
    };
  }

  #count(kind: number, atMs: number, jobs: number): void {
    const step = Math.floor(atMs / STEP_MS);
    if (step !== this.#head) this.#roll(step);
    let ring = this.#rings[kind];
    if (ring === undefined) {
      ring = new Uint32Array(STEPS);
      this.#rings[kind] = ring;
    }
    ring[step % STEPS]! += jobs;
  }

  #roll(step: number): void {
    if (this.#holds(step)) return;
    const passed = step > this.#head ? step - this.#head : STEPS;
    if (passed >= STEPS) this.#rings.fill(undefined);
    for (const ring of this.#rings) {
      if (ring === undefined) continue;
      for (let back = 0; back < passed; back++) ring[(step - back) % STEPS] = 0;
    }
    this.#head = step;
  }

  #holds(step: number): boolean {
    return step <= this.#head && step > this.#head - STEPS;
  }

  #unrolled(kind: number, first: number): readonly number[] {
    const ring = this.#rings[kind];
    if (ring === undefined) return NOTHING;
    const steps = new Array<number>(STEPS);
    let sum = 0;
    for (let index = 0; index < STEPS; index++) {
      const step = first + index;
      const count = this.#holds(step) ? ring[step % STEPS]! : 0;
      steps[index] = count;
      sum += count;
    }
    return sum === 0 ? NOTHING : steps;
  }
}
