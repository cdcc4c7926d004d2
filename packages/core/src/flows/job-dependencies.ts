import {
  type ActionOrigin,
  type ActionOutcome,
  type Entry,
  type FlowId,
  type JobDetail,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobStore,
  type JobsInState,
  type NamedJobs,
  StoreFullError,
} from '@holdfast/contract';
import {
  compareIds,
  DEAD_SPAWNS_NAMESPACE,
  STORE_LIMITS as LIMITS,
  readPrefix,
  SPAWNS_NAMESPACE,
} from '@holdfast/contract/internal';
import { chunksOf } from '../runtime/chunks.js';
import { reconcileDeletions } from './coordinator/reconcile.js';
import { sortByDependencies } from './dependency-order.js';
import { hasDependencies } from './flow-view.js';
import { deadMembers } from './retention/dead-members.js';
import { type FoundState, statesOf } from './storage/current-states.js';
import { EntryLoader } from './storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowIdOfKey, HEAD_PREFIX, parseTag } from './storage/flow-keys.js';
import { readableHead } from './storage/flow-records.js';
import { StoredFlow } from './storage/stored-flow.js';

/** A store changes this many jobs at once, and reading them costs less than searching the flows. */
export const FEW_JOBS = 100;
const FLOWS_PER_READ = 100;

type Jobs = NamedJobs | { readonly all: JobsInState };
export type Remover = (jobs: Jobs, by: ActionOrigin) => Promise<ActionOutcome>;

export interface Spawn {
  readonly flowId: FlowId;
  readonly parentId: JobId;
}

/** Lets tools that select jobs, rather than flows, respect dependencies. */
export class JobDependencies {
  readonly #store: JobStore;

  constructor(store: JobStore) {
    this.#store = store;
  }

  /**
   * Whether the job has an `after` or is a batch's callback, unless it died after all its dependencies had completed.
   * If its flow is damaged or no longer kept, only a job that has never started counts.
   */
  async isDependant(job: Pick<JobDetail, 'noticeTag' | 'state' | 'attempts'>): Promise<boolean> {
    const { id, index } = parseTag(job.noticeTag) ?? {};
    if (id === undefined || index === undefined) return false;
    const loader = new EntryLoader(this.#store);
    const read = StoredFlow.require(loader, id).then(async (flow) => {
      await flow.load([index]);
      const member = flow.member(index);
      const failedItself = job.state === 'dead' && job.attempts > 0 && member.ifFailed === 'stop';
      return hasDependencies(flow, member) && !failedItself;
    });
    return (await loader.unlessDamaged(read)) ?? job.attempts === 0;
  }

  /**
   * The order in which to retry jobs a few at a time: oldest first, for ordered groups, except that a job which runs
   * despite dead dependencies comes after those. Spawned jobs precede their parent, which would retry them all at once.
   */
  async retryOrder(
    jobs: { readonly ids: readonly JobId[] } | { readonly filters: readonly JobFilter[] },
    signal?: AbortSignal,
  ): Promise<JobId[]> {
    const ids = 'ids' in jobs ? jobs.ids.toSorted(compareIds) : await this.#oldestFirst(jobs.filters, signal);
    if (ids.length < 2) return ids;
    const flows = await this.#flowsWithDeadJobs();
    return childrenFirst(movedToEnd(ids, await this.#runningInAnyCase(flows)), await this.deadChildren(flows));
  }

  /** The spawned jobs that are recorded as dead, in these flows or in all. */
  async deadChildren(flowIds?: readonly FlowId[]): Promise<Map<JobId, Spawn>> {
    const children = new Map<JobId, Spawn>();
    for await (const flows of this.#read(flowIds ?? (await this.#flowsWithDeadJobs()))) {
      for (const flow of flows) {
        if (flow.head.spawnedBy === undefined) continue;
        const spawn = { flowId: flow.id, parentId: flow.head.spawnedBy };
        for (const { jobId } of await deadMembers(flow)) children.set(jobId, spawn);
      }
    }
    return children;
  }

  /** Whether any of `FEW_JOBS` may be among `deadChildren`. It reads only their own flows. */
  async hasDeadChildren(ids: readonly JobId[]): Promise<boolean> {
    return (await this.deadChildren(await this.#flowsOfDead(ids))).size > 0;
  }

  /** Whether any job could start before its dependencies, if dead jobs were retried in the store's order. */
  async needsRetryOrder(): Promise<boolean> {
    return (await this.#runningInAnyCase(await this.#flowsWithDeadJobs())).length > 0;
  }

  /** One call of a `remover`, followed by `afterRemoval`. */
  async remove(jobs: Jobs, by: ActionOrigin): Promise<ActionOutcome> {
    const areFew = 'ids' in jobs && Array.isArray(jobs.ids) && jobs.ids.length <= FEW_JOBS;
    const flows = areFew ? await this.#flowsOfDead(jobs.ids) : undefined;
    const outcome = await this.remover()(jobs, by);
    if (outcome.done > 0) await this.afterRemoval(flows);
    return outcome;
  }

  /**
   * Returns a `JobStore.remove` for the batches of one operation. After deleting a dead parent, it stores the parent's
   * waiters again, so that a coordinator ends the dead children. Without a waiter, the parent would seem completed.
   */
  remover(): Remover {
    const store = this.#store;
    let spawns: Map<JobId, Entry[]> | undefined;
    const deadParents = async (jobs: Jobs): Promise<JobId[]> => {
      const named = 'ids' in jobs ? await inState(store, [...new Set(jobs.ids)], 'dead') : [];
      if ('ids' in jobs ? named.length === 0 : jobs.all.state !== 'dead') return [];
      spawns ??= await deadSpawnsByParent(store);
      const dead = 'all' in jobs && spawns.size > 0 ? await this.#oldestFirst([jobs.all]) : named;
      return dead.filter((id) => spawns!.has(id));
    };
    return async (jobs, by) => {
      // A failed read must not prevent the removal, which has its own errors for an invalid selection.
      const parents = await deadParents(jobs).catch(() => []);
      const outcome = await this.#store.remove(jobs, by);
      const waiters = (await inState(store, parents, 'missing')).flatMap((id) => spawns!.get(id)!);
      for (const chunk of chunksOf(waiters, FEW_JOBS)) {
        const writes = chunk.map(({ key, value }) => ({ namespace: SPAWNS_NAMESPACE, key, value }));
        await store.commit({ writes, essential: true }).catch((error) => {
          // Deleting jobs is how an operator frees a full disk.
          if (!(error instanceof StoreFullError)) throw error;
        });
      }
      return outcome;
    };
  }

  /** Has the dependants of deleted dead jobs cancelled, in these flows or in all. */
  async afterRemoval(ids?: readonly FlowId[]): Promise<void> {
    for await (const flows of this.#read(ids ?? (await this.#flowsWithDeadJobs()))) {
      await Promise.all(flows.map((flow) => reconcileDeletions(this.#store, flow)));
    }
  }

  async #oldestFirst(filters: readonly JobFilter[], signal?: AbortSignal): Promise<JobId[]> {
    const jobs: Pick<JobRow, 'id' | 'enqueuedAtMs'>[] = [];
    for (const filter of filters) {
      let cursor: string | undefined;
      do {
        signal?.throwIfAborted();
        const page = await this.#store.browse(filter, { limit: LIMITS.pageRowsMax, ...(cursor && { cursor }) });
        for (const { id, enqueuedAtMs } of page.rows) jobs.push({ id, enqueuedAtMs });
        cursor = page.next;
      } while (cursor !== undefined);
    }
    jobs.reverse().sort((one, other) => one.enqueuedAtMs - other.enqueuedAtMs);
    return jobs.map(({ id }) => id);
  }

  /** The jobs that may have run despite a dead dependency, in dependency order. */
  async #runningInAnyCase(flowIds: readonly FlowId[]): Promise<JobId[]> {
    const ids: JobId[] = [];
    for await (const flows of this.#read(flowIds)) {
      for (const flow of flows) {
        const members = await flow.loadAll();
        for (const index of sortByDependencies(members.map(({ after }) => after)).order ?? []) {
          if (members[index]!.ifFailed === 'run') ids.push(members[index]!.jobId);
        }
      }
    }
    return ids;
  }

  /** Returns `undefined` if a job cannot be read, which must not prevent its removal. */
  async #flowsOfDead(ids: readonly JobId[]): Promise<FlowId[] | undefined> {
    const flows = new Set<FlowId>();
    try {
      for (const [position, state] of (await this.#store.jobStates(ids)).entries()) {
        const tag = state === 'dead' ? parseTag((await this.#store.job(ids[position]!))?.noticeTag) : undefined;
        if (tag !== undefined) flows.add(tag.id);
      }
      return [...flows];
    } catch {
      return undefined;
    }
  }

  async #flowsWithDeadJobs(): Promise<FlowId[]> {
    const ids: FlowId[] = [];
    for await (const { entries } of readPrefix(this.#store, FLOWS_NAMESPACE, HEAD_PREFIX)) {
      for (const { key, value } of entries) if (readableHead(value)?.ended.dead) ids.push(flowIdOfKey(key));
    }
    return ids;
  }

  /** Leaves out the flows that are deleted meanwhile or cannot be decoded. The coordinator reports the latter. */
  async *#read(ids: readonly FlowId[]): AsyncGenerator<StoredFlow[]> {
    for (const chunk of chunksOf(ids, FLOWS_PER_READ)) {
      const loader = new EntryLoader(this.#store);
      const reads = await Promise.allSettled(
        chunk.map(async (id) => {
          const flow = await StoredFlow.require(loader, id);
          await flow.loadAll();
          return flow;
        }),
      );
      if (loader.failure !== undefined) throw loader.failure.error;
      yield reads.flatMap((read) => (read.status === 'fulfilled' ? [read.value] : []));
    }
  }
}

async function deadSpawnsByParent(store: JobStore): Promise<Map<JobId, Entry[]>> {
  const spawns = new Map<JobId, Entry[]>();
  for await (const { entries } of readPrefix(store, DEAD_SPAWNS_NAMESPACE, '')) {
    for (const entry of entries) {
      const { jobId }: { jobId: JobId } = JSON.parse(entry.value);
      spawns.set(jobId, [...(spawns.get(jobId) ?? []), entry]);
    }
  }
  return spawns;
}

async function inState(store: JobStore, ids: readonly JobId[], state: FoundState): Promise<JobId[]> {
  const states = await statesOf(store, ids);
  return ids.filter((_, index) => states[index] === state);
}

function movedToEnd(ids: readonly JobId[], last: readonly JobId[]): JobId[] {
  const ordered = new Set(ids);
  for (const id of last) if (ordered.delete(id)) ordered.add(id);
  return [...ordered];
}

function childrenFirst(ids: readonly JobId[], spawns: ReadonlyMap<JobId, Spawn>): JobId[] {
  const children = new Map([...spawns.values()].map(({ parentId }): [JobId, JobId[]] => [parentId, []]));
  for (const id of ids) if (spawns.has(id)) children.get(spawns.get(id)!.parentId)!.push(id);
  const ordered = new Set<JobId>();
  const add = (id: JobId): void => {
    if (!ordered.has(id)) children.get(id)?.forEach(add);
    ordered.add(id);
  };
  ids.forEach(add);
  return [...ordered];
}
