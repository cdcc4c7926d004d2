/** Frees a flow whose jobs are behind their own dependants, where earlier releases could put them. */
import type { JobId, JobStore } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS } from '@holdfast/contract/internal';
import { chunksOf } from '../runtime/chunks.js';
import { sortByDependencies } from './dependency-order.js';
import { isHeldBack } from './flow-view.js';
import { flowKeys } from './storage/flow-keys.js';
import { deletion } from './storage/flow-records.js';
import type { StoredFlow } from './storage/stored-flow.js';
import { headOfGroup, WaitGraph } from './wait-graph.js';

/**
 * If the flow waits for a cycle, moves its suspended jobs to the back of their groups, each after its dependencies.
 * @returns the number of those jobs, or 0
 */
export async function resolveDeadlock(store: JobStore, flow: StoredFlow): Promise<number> {
  const members = await flow.loadAll();
  const { order = [] } = sortByDependencies(members.map(({ after }) => after));
  const waiting = order
    .map((index) => members[index]!)
    .filter((member) => isHeldBack(flow, member) && flow.progress(member.index).outcome === undefined)
    .map(({ jobId }) => jobId);
  if (!(await leadsToCycle(store, waiting))) return 0;
  // A commit needs a write. This entry never exists.
  const writes = [deletion(flowKeys.parts(flow.id))];
  for (const moveToBack of chunksOf(waiting, LIMITS.entriesMax))
    await store.commit({ writes, moveToBack, essential: true });
  return waiting.length;
}

/** A cycle enters a flow at the head of an ordered group, so the search starts only from such jobs. */
async function leadsToCycle(store: JobStore, ids: readonly JobId[]): Promise<boolean> {
  const heads: JobId[] = [];
  for (const id of ids) if ((await headOfGroup(store, await store.job(id))) === id) heads.push(id);
  return (await new WaitGraph(store).findCycle(heads)) !== undefined;
}
