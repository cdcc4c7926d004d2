import type { ActionOutcome, JobDetail, JobId, JobStore, StaleCounts, StaleReason } from '@holdfast/contract';
import { STORE_LIMITS, storeTime } from '@holdfast/contract/internal';
import { FEW_JOBS, JobDependencies } from '../../flows/job-dependencies.js';
import { holdingQueues } from '../../flows/retention/dead-members.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { expiredAmong } from './job-expiry.js';
import { type Spawns, unneededAmong } from './unneeded-children.js';

/** Each job is read with its payload. */
const DETAILS_AT_ONCE = 50;

/** Finds the dead jobs that one bulk retry skips. A job that holds its ordered group is never stale. */
export class StaleJobs {
  readonly #store: JobStore;
  readonly #dependencies: JobDependencies;
  #spawns: Spawns | undefined;
  #isFirstBatch = true;

  /** @param spawns The dead spawned jobs that may be unneeded. By default, they are read when first needed. */
  constructor(store: JobStore, spawns?: Spawns) {
    this.#store = store;
    this.#dependencies = new JobDependencies(store);
    this.#spawns = spawns;
  }

  /** If this is false, no dead job of the queue is stale. It lists no jobs. @param queue By default, all. */
  async mayExistIn(queue: string | undefined): Promise<boolean> {
    const { mayBeStale } = await this.#store.plan({ all: { state: 'dead', ...(queue !== undefined && { queue }) } });
    return mayBeStale ?? (await this.#deadChildren()).size > 0;
  }

  /** Call for each batch just before its retry, because a job can become stale at any time. */
  async among(ids: readonly JobId[]): Promise<Map<JobId, StaleReason>> {
    const stale = new Map<JobId, StaleReason>();
    for (const chunk of chunksOf([...new Set(ids)], STORE_LIMITS.pieceJobsMax)) {
      const { states, superseded = [], expiring = [] } = await this.#store.plan({ ids: chunk });
      if (!states.dead) continue;
      for (const id of await this.#unneeded(chunk)) stale.set(id, 'unneeded');
      for (const id of superseded) stale.set(id, 'superseded');
      for (const id of await this.#expired(expiring)) stale.set(id, 'expired');
    }
    return stale;
  }

  async #expired(expiring: readonly JobId[]): Promise<JobId[]> {
    if (expiring.length === 0) return [];
    const nowMs = await storeTime(this.#store);
    const expired: JobId[] = [];
    for (const chunk of chunksOf(expiring, DETAILS_AT_ONCE)) {
      const jobs: JobDetail[] = [];
      for await (const job of jobDetails(this.#store, chunk)) if (job.state === 'dead') jobs.push(job);
      expired.push(...(await expiredAmong(this.#store, jobs, nowMs)));
    }
    return expired;
  }

  async #unneeded(ids: readonly JobId[]): Promise<Set<JobId>> {
    const mayBeOnlyBatch = this.#isFirstBatch && this.#spawns === undefined && ids.length <= FEW_JOBS;
    this.#isFirstBatch = false;
    if (mayBeOnlyBatch && !(await this.#dependencies.hasDeadChildren(ids))) return new Set();
    const unneeded = await unneededAmong(this.#store, await this.#deadChildren(), ids);
    const grouped = new Map<JobId, string>();
    for await (const { id, queue, group } of jobDetails(this.#store, [...unneeded]))
      if (group !== undefined) grouped.set(id, queue);
    if (grouped.size === 0) return unneeded;
    const holding = await holdingQueues(this.#store, [...new Set(grouped.values())]);
    for (const [id, queue] of grouped) if (holding.has(queue)) unneeded.delete(id);
    return unneeded;
  }

  async #deadChildren(): Promise<Spawns> {
    this.#spawns ??= await this.#dependencies.deadChildren();
    return this.#spawns;
  }
}

export function countByReason(reasons: Iterable<StaleReason>): StaleCounts {
  const counts = { expired: 0, superseded: 0, unneeded: 0 };
  for (const reason of reasons) counts[reason]++;
  return staleCountsIn(counts);
}

/** Leaves out zeros, and the jobs that were skipped because of their state. */
export function staleCountsIn({ expired, superseded, unneeded }: ActionOutcome['skipped']): StaleCounts {
  return { ...(expired && { expired }), ...(superseded && { superseded }), ...(unneeded && { unneeded }) };
}
