import type { JobId, JobStore } from '@holdfast/contract';
import { identityOf, STORE_LIMITS } from '@holdfast/contract/internal';
import type { Spawn } from '../../flows/job-dependencies.js';
import { statesOf } from '../../flows/storage/current-states.js';
import { chunksOf } from '../../runtime/chunks.js';
import { needsChildren, stepsOfJobs } from '../spawn-records.js';

/** Each parent is read with its payload. */
const CONCURRENT_READS = 8;

export type Spawns = ReadonlyMap<JobId, Spawn>;

/** The dead jobs among `ids` whose parent will not use their result. */
export async function unneededAmong(store: JobStore, spawns: Spawns, ids: readonly JobId[]): Promise<Set<JobId>> {
  const children = ids.filter((id) => spawns.has(id));
  const states = await statesOf(store, children);
  const dead = children.filter((_, index) => states[index] === 'dead');
  const superseded = await supersededAncestors(store, spawns, dead);
  const bySpawn = new Map<Spawn, Promise<boolean>>();
  // A dead parent that is not needed itself does not need its children.
  const isUnneeded = async (spawn: Spawn | undefined): Promise<boolean> => {
    if (spawn === undefined) return false;
    if (superseded.has(spawn.parentId)) return true;
    if (!bySpawn.has(spawn)) bySpawn.set(spawn, hasMovedOn(store, spawn));
    return (await bySpawn.get(spawn)) || isUnneeded(spawns.get(spawn.parentId));
  };
  const unneeded = new Set<JobId>();
  for (const chunk of chunksOf(dead, CONCURRENT_READS)) {
    await Promise.all(chunk.map(async (id) => (await isUnneeded(spawns.get(id))) && unneeded.add(id)));
  }
  return unneeded;
}

/** A bulk retry skips these jobs, and their children would overwrite the work of a newer one. */
async function supersededAncestors(store: JobStore, spawns: Spawns, ids: readonly JobId[]): Promise<Set<JobId>> {
  const ancestors = new Set(ids.map((id) => spawns.get(id)!.parentId));
  // The loop also visits the ids that it adds.
  for (const id of ancestors) ancestors.add(spawns.get(id)?.parentId ?? id);
  const superseded = new Set<JobId>();
  for (const chunk of chunksOf([...ancestors], STORE_LIMITS.pieceJobsMax)) {
    for (const id of (await store.plan({ ids: chunk })).superseded ?? []) superseded.add(id);
  }
  return superseded;
}

async function hasMovedOn(store: JobStore, { flowId, parentId }: Spawn): Promise<boolean> {
  const parent = await store.job(parentId);
  if (parent === undefined || parent.state === 'completed' || parent.state === 'cancelled') return true;
  for await (const { head, steps } of stepsOfJobs(store, [parentId])) {
    const spawn = steps.find((step) => step.flowId === flowId);
    if (spawn !== undefined && head.identity === identityOf(parent)) return !needsChildren(spawn, steps);
  }
  return true;
}
