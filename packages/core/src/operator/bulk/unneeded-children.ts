import type { BulkTarget, JobId, JobStore } from '@holdfast/contract';
import { identityOf } from '@holdfast/contract/internal';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { JobDependencies, type Spawn } from '../../flows/job-dependencies.js';
import { statesOf } from '../../flows/storage/current-states.js';
import { getOrAdd } from '../../history/slots.js';
import { matchingPages } from '../../job-files/matching-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { needsChildren, stepsOfJobs } from '../../steps/spawn-records.js';
import { type StepStore, supportsSteps } from '../../steps/storage/step-store.js';

/** Each parent is read with its payload. */
const CONCURRENT_READS = 8;

type Spawns = ReadonlyMap<JobId, Spawn>;

/** Counts the dead jobs of a retry whose parent has moved on, and deducts them from `eligible` if they are skipped. */
export async function countUnneeded(
  store: JobStore,
  { act, selection }: BulkTarget,
  eligible: number,
): Promise<{ eligible: number; unneededChildren?: number }> {
  if (act.kind !== 'redrive' || eligible === 0 || !supportsSteps(store)) return { eligible };
  const spawns = await new JobDependencies(store).deadChildren();
  if (spawns.size === 0) return { eligible };
  let count = 0;
  if ('ids' in selection) count = (await unneededAmong(store, spawns, selection.ids)).size;
  else {
    for await (const rows of matchingPages(store, { ...selection.filter, state: 'dead' })) {
      const ids = rows.map(({ id }) => id);
      count += (await unneededAmong(store, spawns, ids)).size;
    }
  }
  if (count === 0) return { eligible };
  return { eligible: act.skipUnneededChildren ? Math.max(0, eligible - count) : eligible, unneededChildren: count };
}

/** Returns the function that removes the skipped children from a batch. A parent can move on between two batches. */
export async function childFilter(
  store: JobStore,
  act: BulkTarget['act'],
): Promise<(ids: readonly JobId[]) => Promise<readonly JobId[]>> {
  if (act.kind !== 'redrive' || !act.skipUnneededChildren || !supportsSteps(store)) return async (ids) => ids;
  const spawns = await new JobDependencies(store).deadChildren();
  return async (ids) => {
    const unneeded = await unneededAmong(store, spawns, ids);
    return ids.filter((id) => !unneeded.has(id));
  };
}

async function unneededAmong(store: StepStore, spawns: Spawns, ids: readonly JobId[]): Promise<Set<JobId>> {
  const children = ids.filter((id) => spawns.has(id));
  const states = await statesOf(store, children);
  const dead = children.filter((_, index) => states[index] === 'dead');
  const superseded = await supersededAncestors(store, spawns, dead);
  const bySpawn = new Map<Spawn, Promise<boolean>>();
  // A dead parent that is not needed itself does not need its children.
  const isUnneeded = (spawn: Spawn | undefined): Promise<boolean> | boolean =>
    spawn !== undefined &&
    (superseded.has(spawn.parentId) ||
      getOrAdd(bySpawn, spawn, async () => (await hasMovedOn(store, spawn)) || isUnneeded(spawns.get(spawn.parentId))));
  const unneeded = new Set<JobId>();
  for (const chunk of chunksOf(dead, CONCURRENT_READS)) {
    await Promise.all(chunk.map(async (id) => (await isUnneeded(spawns.get(id))) && unneeded.add(id)));
  }
  return unneeded;
}

/** A bulk retry skips these jobs, and their children would overwrite the work of a newer one. */
async function supersededAncestors(store: StepStore, spawns: Spawns, ids: readonly JobId[]): Promise<Set<JobId>> {
  const ancestors = new Set(ids.map((id) => spawns.get(id)!.parentId));
  // The loop also visits the ids that it adds.
  for (const id of ancestors) ancestors.add(spawns.get(id)?.parentId ?? id);
  const superseded = new Set<JobId>();
  for (const chunk of chunksOf([...ancestors], STORE_LIMITS.pieceJobsMax)) {
    for (const id of (await store.plan?.({ ids: chunk }))?.superseded ?? []) superseded.add(id);
  }
  return superseded;
}

async function hasMovedOn(store: StepStore, { flowId, parentId }: Spawn): Promise<boolean> {
  const parent = await store.job(parentId);
  if (parent === undefined || parent.state === 'completed' || parent.state === 'cancelled') return true;
  for await (const { head, steps } of stepsOfJobs(store, [parentId])) {
    const spawn = steps.find((step) => step.flowId === flowId);
    if (spawn !== undefined && head.identity === identityOf(parent)) return !needsChildren(spawn, steps);
  }
  return true;
}
