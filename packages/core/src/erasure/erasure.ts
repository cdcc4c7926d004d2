import type { ActionOrigin, FlowId, JobId, JobStore } from '@holdfast/contract';
import { statesOf } from '../flows/storage/current-states.js';
import { parseTag } from '../flows/storage/flow-keys.js';
import { matchingJobs } from '../job-files/matching-jobs.js';
import { chunksOf } from '../runtime/chunks.js';
import { STEP_LIMITS, type StepRecord } from '../steps/storage/step-records.js';
import { type ErasedJob, idsOf, recordErasures } from './erasure-records.js';
import { eraseFlowCopies } from './flow-copies.js';
import { deleteLooseEntries, fenceSteps, fenceStreams } from './own-entries.js';
import { eraseReportCopies } from './report-copies.js';
import { memberIds, type SpawnTree } from './spawn-tree.js';

/** Bounds the steps in memory, which can take 4 MiB for each job. */
const JOBS_PER_BATCH = 100;

/** One run of an erasure. Every part of it can be repeated, and can overlap another run. See README.md. */
export class Erasure {
  /** The jobs that still existed when this run reached them. */
  readonly deleted = new Set<JobId>();
  readonly #store: JobStore;
  readonly #tree: SpawnTree;
  readonly #by: ActionOrigin;
  readonly #ids = new Set<JobId>();
  readonly #spawnedFlows = new Set<FlowId>();
  #pending: JobId[] = [];

  constructor(store: JobStore, tree: SpawnTree, by: ActionOrigin) {
    this.#store = store;
    this.#tree = tree;
    this.#by = by;
  }

  /** @param unknown See `findNamedJobs`. */
  async run(jobs: readonly ErasedJob[], unknown: readonly JobId[] = []): Promise<void> {
    const store = this.#store;
    await this.#add(jobs);
    while (this.#pending.length > 0) {
      const generation = this.#pending;
      this.#pending = [];
      // The last jobs go first, so that no deletion lets an erased job of the same ordered group start.
      for (const ids of chunksOf(generation.reverse(), JOBS_PER_BATCH)) await this.#delete(ids);
    }
    const tags = jobs.flatMap(({ noticeTag }) => parseTag(noticeTag) ?? []);
    await eraseFlowCopies(store, this.#ids, tags, this.#spawnedFlows);
    const all = this.#ids.union(new Set(unknown));
    await deleteLooseEntries(store, all);
    await eraseReportCopies(store, all);
  }

  async #add(jobs: readonly ErasedJob[]): Promise<void> {
    const added = jobs.filter(({ id }) => !this.#ids.has(id));
    await recordErasures(this.#store, added);
    for (const id of idsOf(added)) {
      this.#ids.add(id);
      this.#pending.push(id);
    }
  }

  async #delete(ids: readonly JobId[]): Promise<void> {
    const store = this.#store;
    const states = await statesOf(store, ids);
    const stored = new Set(ids.filter((_, index) => states[index] !== 'missing'));
    // A handler that is cancelled before it meets the fence does not report a failure.
    const running = ids.filter((_, index) => states[index] === 'leased');
    if (running.length > 0) await store.cancel({ ids: running }, this.#by);
    await this.#addChildren(
      ids.flatMap((id) => this.#tree.flowsOf(id)),
      ids.flatMap((id) => this.#tree.spawningChildrenOf(id)),
    );
    await fenceSteps(store, ids, stored, (spawns) => this.#addSpawns(spawns));
    await fenceStreams(store, ids, stored);
    for (let left = [...stored]; left.length > 0;) {
      const { done } = await store.remove({ ids: left }, this.#by);
      if (done === left.length) break;
      // A worker has claimed a job meanwhile, or retention has deleted one.
      const after = await statesOf(store, left);
      left = left.filter((_, index) => after[index] !== 'missing');
      if (left.length > 0) await store.cancel({ ids: left }, this.#by);
    }
    for (const id of stored) this.deleted.add(id);
  }

  /** A spawn may be newer than the tree, or its flow may have been deleted before its jobs. */
  async #addSpawns(spawns: readonly StepRecord[]): Promise<void> {
    const ids = spawns.flatMap(({ outcomes = [] }) => outcomes.map(({ jobId }) => jobId));
    for (const { flowId, outcomes } of spawns) {
      if (outcomes !== undefined || this.#tree.sizes.has(flowId!)) continue;
      ids.push(...(await this.#search(flowId!)));
    }
    await this.#addChildren(
      spawns.map(({ flowId }) => flowId!),
      ids,
    );
  }

  async #addChildren(flowIds: readonly FlowId[], ids: readonly JobId[]): Promise<void> {
    const flows = flowIds.filter((id) => !this.#spawnedFlows.has(id));
    const sizes = new Map(flows.map((id) => [id, this.#tree.sizes.get(id) ?? STEP_LIMITS.spawnedJobsMax]));
    const members = await memberIds(this.#store, sizes);
    const children = new Set([...members.values(), ids].flat());
    for (const flowId of flows) {
      // Retention may have deleted the flow since the tree was read.
      if ((members.get(flowId)?.length ?? 0) >= (this.#tree.sizes.get(flowId) ?? 0)) continue;
      for (const id of await this.#search(flowId)) children.add(id);
    }
    await this.#add([...children].map((id) => ({ id, actor: this.#by.actor })));
    for (const id of flows) this.#spawnedFlows.add(id);
  }

  /** Scans all jobs, so it is only for a flow that is not stored. */
  #search(flow: FlowId): Promise<JobId[]> {
    return Array.fromAsync(matchingJobs(this.#store, { flow }), ({ id }) => id);
  }
}
