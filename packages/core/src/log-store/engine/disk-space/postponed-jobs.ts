import { type Clock, LogCorruptError } from '@holdfast/contract';
import { isFlowMemberTag, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { formatId } from '../../identity.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Lane } from '../../state/scheduling/lane.js';
import type { Payloads } from '../payloads/payloads.js';
import type { DiskBudget } from './disk-budget.js';
import { JOB_END_BYTES, PARENT_BYTES, TAGGED_END_BYTES } from './store-full.js';

export interface PostponedParts {
  readonly table: JobTable;
  readonly payloads: Payloads;
  readonly diskBudget: DiskBudget;
  readonly clock: Clock;
  readonly storeTag: string;
}

/** What a job is expected to write. */
interface Need {
  readonly use: 'result' | 'spawn';
  readonly bytes: number;
}

const CHECK_MS = 1000;
/** Bounds the memory, and the time of a check. */
const JOBS_MAX = 2 ** 21;
/** Starting a job takes space too. Without a margin, its result could fail to fit again and again. */
const MARGIN_BYTES = 4096;
/** A larger spawn may never fit, and must not keep the other jobs with its name from freeing space. */
const EXPECTED_SPAWN_BYTES_MAX = 256 * 1024;

/**
 * Keeps jobs from being claimed while the disk has no space for the results that their flows need, or for the jobs that
 * they spawn. Nothing is logged, so waiting takes no space, and after a restart the first write that does not fit
 * postpones the jobs again.
 */
export class PostponedJobs {
  readonly #parts: PostponedParts;
  /** By slot. */
  readonly #jobs = new Map<number, { readonly id: number; readonly need: Need }>();
  /** The lanes whose spawns were postponed since the last check, so that not every rejection scans the table. */
  readonly #spawningLanes = new Set<Lane>();
  #checkAtMs = 0;
  #isStalled = false;

  constructor(parts: PostponedParts) {
    this.#parts = parts;
  }

  /** Whether jobs are postponed, and the last check found space for none of them. */
  get isStalled(): boolean {
    return this.#isStalled && this.#jobs.size > 0;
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
    const { table } = this.#parts;
    this.#postponeEach((slot) => {
      const bytes = table.columns.tagged.has(slot) ? lanes.get(table.shapeOf(slot).lane) : undefined;
      return bytes === undefined ? undefined : { use: 'result', bytes };
    });
  }

  /**
   * Postpones a leased job whose spawn did not fit, and the others with its queue and name, because starting and
   * releasing them would use up the reserve. Those with a tag or recorded steps still run, as their work has begun.
   */
  postponeSpawns(parent: number, recordBytes: number, jobCount: number): void {
    const { table, storeTag } = this.#parts;
    const { lane } = table.shapeOf(parent);
    const bytes = recordBytes + jobCount * (JOB_END_BYTES + TAGGED_END_BYTES) + PARENT_BYTES;
    const need: Need = { use: 'spawn', bytes: Math.min(bytes, EXPECTED_SPAWN_BYTES_MAX) };
    if (!this.#jobs.has(parent)) this.#withhold(parent, need);
    if (!hasWaitingJobs(lane) || this.#spawningLanes.has(lane)) return;
    this.#spawningLanes.add(lane);
    this.#postponeEach((slot) => {
      if (table.shapeOf(slot).lane !== lane || table.columns.tagged.has(slot)) return undefined;
      const steps = stepKeys.head(formatId(storeTag, table.columns.id[slot]!));
      return table.entries.versionOf(STEPS_NAMESPACE, steps) === undefined ? need : undefined;
    });
  }

  /** Postpones the waiting jobs for which `needOf` returns a need. */
  #postponeEach(needOf: (slot: number) => Need | undefined): void {
    const { table } = this.#parts;
    const { columns, waiting } = table;
    for (const [slot, { id }] of this.#jobs) if (columns.id[slot] !== id) this.#admit(slot);
    for (let slot = 0; slot < columns.state.length && this.#jobs.size < JOBS_MAX; slot++) {
      const need = this.#isWaiting(slot) && !this.#jobs.has(slot) ? needOf(slot) : undefined;
      if (need === undefined) continue;
      const { lane } = table.shapeOf(slot);
      waiting.leave(slot, columns.state[slot]!, lane);
      this.#withhold(slot, need);
      waiting.enter(slot, columns.state[slot]!, lane);
    }
  }

  /** Takes effect when the job next starts to wait. */
  #withhold(slot: number, need: Need): void {
    const { table, clock } = this.#parts;
    if (this.#jobs.size === 0) this.#checkAtMs = clock.monotonicMs() + CHECK_MS;
    this.#jobs.set(slot, { id: table.columns.id[slot]!, need });
    table.waiting.withhold(slot);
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
    const available = { result: diskBudget.bytesForTaggedResults(), spawn: diskBudget.bytesForSpawns() };
    this.#spawningLanes.clear();
    const before = this.#jobs.size;
    for (const [slot, { id, need }] of this.#jobs) {
      if (table.columns.id[slot] === id && this.#isWaiting(slot)) {
        if (need.bytes + MARGIN_BYTES > available[need.use]) continue;
        available[need.use] -= need.bytes;
      }
      this.#admit(slot);
    }
    this.#isStalled = this.#jobs.size === before;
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

/** Saves a scan of the table for each job, if every job has a name of its own. */
function hasWaitingJobs({ counts }: Lane): boolean {
  return counts[STATE.ready]! + counts[STATE.scheduled]! > 0;
}
