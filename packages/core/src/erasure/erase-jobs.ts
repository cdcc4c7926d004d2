import type { ActionOrigin, Entry, EraseOutcome, JobId, JobStore } from '@holdfast/contract';
import { checkedActor, readPrefix, STORE_LIMITS } from '@holdfast/contract/internal';
import { idleFor, type Pass } from '../runtime/pass-loop.js';
import { Erasure } from './erasure.js';
import { erasedJobOf, ERASURES_NAMESPACE as namespace, recentlyErased } from './erasure-records.js';
import { findNamedJobs } from './named-jobs.js';
import { SpawnTree } from './spawn-tree.js';

/**
 * Implements `Queue.erase`, without checking the queues of the jobs that exist.
 * @param queue See `findNamedJobs`.
 */
export async function eraseJobs(
  store: JobStore,
  given: readonly JobId[],
  by: ActionOrigin,
  queue?: string,
): Promise<EraseOutcome> {
  const { actor } = checkedActor(by);
  const ids = [...new Set(given)];
  if (ids.length === 0) return { matched: 0, done: 0, skipped: {}, spawned: 0 };
  const isRepeated = (await recentlyErased(store, ids)).size > 0;
  const tree = await SpawnTree.read(store);
  const { known, unknown } = await findNamedJobs(store, tree, ids, queue);
  const erasure = new Erasure(store, tree, by);
  await erasure.run(
    known.map((job) => ({ ...job, actor })),
    unknown,
  );
  // An interrupted call may have deleted the only links to some jobs.
  if (isRepeated) await finishErasures(store);
  const done = ids.filter((id) => erasure.deleted.has(id)).length;
  const skipped = done < ids.length ? { missing: ids.length - done } : {};
  return { matched: ids.length, done, skipped, spawned: erasure.deleted.size - done };
}

/** Repeats all recent erasures now, without waiting for a coordinator. */
export async function finishErasures(store: JobStore): Promise<void> {
  for await (const { entries } of readPrefix(store, namespace, '')) await repeat(store, entries);
}

/** Repeats each erasure once, which finishes an interrupted one and deletes what was written late. */
export function erasurePass(store: JobStore): Pass {
  return {
    task: 'erasure',
    async run() {
      const query = { namespace, due: true, limit: STORE_LIMITS.entriesMax } as const;
      const { entries, nowMs, nextDueAtMs = Number.POSITIVE_INFINITY } = await store.entries(query);
      if (entries.length === 0) return idleFor(nextDueAtMs - nowMs);
      await repeat(store, entries);
      await store.commit({ writes: entries.map(({ key }) => ({ namespace, key, value: null })), essential: true });
      return { outcome: 'progress' };
    },
  };
}

async function repeat(store: JobStore, records: readonly Entry[]): Promise<void> {
  if (records.length === 0) return;
  const tree = await SpawnTree.read(store);
  for (const [actor, jobs] of Map.groupBy(records.map(erasedJobOf), ({ actor }) => actor))
    await new Erasure(store, tree, { actor }).run(jobs);
}
