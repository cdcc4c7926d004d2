import type { FlowId, JobId, JobStore } from '@holdfast/contract';
import { readKeys, readPrefix } from '@holdfast/contract/internal';
import { FLOWS_NAMESPACE, flowIdOfKey, flowKeys, HEAD_PREFIX } from '../flows/storage/flow-keys.js';
import { type FlowHead, readableHead, sectionOf } from '../flows/storage/flow-records.js';

/**
 * Which jobs have spawned which, according to the stored flows. A job's steps do not suffice, because they are deleted
 * with the job, and forget a spawn when the job is replaced or retried from an earlier step.
 */
export class SpawnTree {
  /** The number of members of every flow, whether or not a job has spawned it. */
  readonly sizes = new Map<FlowId, number>();
  readonly #flows = new Map<JobId, FlowId[]>();
  readonly #children = new Map<JobId, Set<JobId>>();

  static async read(store: JobStore): Promise<SpawnTree> {
    const tree = new SpawnTree();
    for await (const { entries } of readPrefix(store, FLOWS_NAMESPACE, HEAD_PREFIX)) {
      for (const { key, value } of entries) {
        const head = readableHead(value);
        if (head !== undefined) tree.#add(flowIdOfKey(key), head);
      }
    }
    return tree;
  }

  flowsOf(id: JobId): readonly FlowId[] {
    return this.#flows.get(id) ?? [];
  }

  /** The children that have spawned jobs themselves. They are known even if their own flow has been deleted. */
  spawningChildrenOf(id: JobId): JobId[] {
    return [...(this.#children.get(id) ?? [])];
  }

  #add(id: FlowId, { size, spawnedBy, ancestors = [] }: FlowHead): void {
    this.sizes.set(id, size);
    if (spawnedBy === undefined) return;
    this.#flows.getOrInsert(spawnedBy, []).push(id);
    for (const [level, ancestor] of ancestors.entries())
      this.#children.getOrInsert(ancestor, new Set()).add(ancestors[level - 1] ?? spawnedBy);
  }
}

/** The keys of the entries that list the members of a flow, by section. */
export function planKeys(id: FlowId, size: number): string[] {
  return Array.from({ length: sectionOf(size - 1) + 1 }, (_, section) => flowKeys.plan(id, section));
}

/** The ids of the members of flows, including the jobs that have been deleted. */
export async function memberIds(store: JobStore, sizes: ReadonlyMap<FlowId, number>): Promise<Map<FlowId, JobId[]>> {
  const flows = new Map([...sizes].flatMap(([id, size]) => planKeys(id, size).map((key) => [key, id] as const)));
  const members = new Map<FlowId, JobId[]>();
  if (flows.size === 0) return members;
  for (const { key, jobIds } of (await readKeys(store, FLOWS_NAMESPACE, [...flows.keys()])).entries)
    members.getOrInsert(flows.get(key)!, []).push(...jobIds);
  return members;
}
