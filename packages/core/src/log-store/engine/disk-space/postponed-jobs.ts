import { type Clock, LogCorruptError } from '@holdfast/contract';
import { isFlowMemberTag } from '@holdfast/contract/internal';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Lane } from '../../state/scheduling/lane.js';
import type { Payloads } from '../payloads/payloads.js';
import type { DiskBudget } from './disk-budget.js';

export interface PostponedParts {
  readonly table: JobTable;
  readonly payloads: Payloads;
  readonly diskBudget: DiskBudget;
  readonly clock: Clock;
}

const CHECK_MS = 1000;
/** Starting a job takes space too. Without a margin, its result could fail to fit again and again. */
const MARGIN_BYTES = 4096;

/**
 * Keeps the jobs of flows from being claimed while the disk has no space for their results. Nothing is logged, so
 * waiting takes no space, and after a restart the first result that does not fit postpones the jobs again.
 */
export class PostponedJobs {
  readonly #parts: PostponedParts;
  /** By slot, with the expected size of each result. */
  readonly #jobs = new Map<number, { readonly id: number; readonly resultBytes: number }>();
  #checkAtMs = 0;

  constructor(parts: PostponedParts) {
    this.#parts = parts;
  }

  /** Whether other jobs can read this job's result. */
  needsResult(slot: number): boolean {
    const { table, payloads } = this.#parts;
    try {
      return table.columns.tagged.has(slot) && isFlowMemberTag(payloads.extrasOf(slot)!.noticeTag!);
    } catch (error) {
      // The result of a job whose tag is corrupt cannot reach its flow in any case.
      if (error instanceof LogCorruptError) return false;
      throw error;
    }
  }

  /**
   * Postpones the waiting tagged jobs of these lanes, which would probably run in vain.
   * @param lanes Each with the size of a result that did not fit.
   */
  postpone(lanes: ReadonlyMap<Lane, number>): void {
    const { table, clock } = this.#parts;
    const { columns, waiting } = table;
    for (const [slot, { id }] of this.#jobs) if (columns.id[slot] !== id) this.#admit(slot);
    for (let slot = 0; slot < columns.state.length; slot++) {
      if (!columns.tagged.has(slot) || !this.#isWaiting(slot) || this.#jobs.has(slot)) continue;
      const { lane } = table.shapeOf(slot);
      const resultBytes = lanes.get(lane);
      if (resultBytes === undefined) continue;
      if (this.#jobs.size === 0) this.#checkAtMs = clock.monotonicMs() + CHECK_MS;
      this.#jobs.set(slot, { id: columns.id[slot]!, resultBytes });
      waiting.leave(slot, columns.state[slot]!, lane);
      waiting.withhold(slot);
      waiting.enter(slot, columns.state[slot]!, lane);
    }
  }

  /** Monotonic time of the next check; Infinity if no job is postponed. */
  nextMs(): number {
    return this.#jobs.size === 0 ? Number.POSITIVE_INFINITY : this.#checkAtMs;
  }

  /** Makes as many jobs claimable as there is space for, and forgets those that have been cancelled or removed. */
  admitDue(): void {
    const { table, diskBudget, clock } = this.#parts;
    if (this.#jobs.size === 0 || clock.monotonicMs() < this.#checkAtMs) return;
    this.#checkAtMs = clock.monotonicMs() + CHECK_MS;
    let availableBytes = diskBudget.bytesForTaggedResults() - MARGIN_BYTES;
    for (const [slot, { id, resultBytes }] of this.#jobs) {
      if (table.columns.id[slot] === id && this.#isWaiting(slot)) {
        if (resultBytes > availableBytes) continue;
        availableBytes -= resultBytes;
      }
      this.#admit(slot);
    }
  }

  #admit(slot: number): void {
    const { table } = this.#parts;
    this.#jobs.delete(slot);
    table.waiting.admit(slot, () => table.shapeOf(slot).lane);
  }

  #isWaiting(slot: number): boolean {
    const state = this.#parts.table.columns.state[slot];
    return state === STATE.ready || state === STATE.scheduled;
  }
}
