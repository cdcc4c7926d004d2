/** Frees a flow whose jobs are behind their own dependants, where earlier releases could put them. */
import type { JobDetail, JobId, LimitStore } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS, supportsLimits } from '@holdfast/contract/rules';
import { chunksOf } from '../runtime/chunks.js';
import { sortByDependencies } from './dependency-order.js';
import type { CheckedFlowStore } from './flow-support.js';
import { isHeldBack } from './flow-view.js';
import { orderedQueues } from './producer/ordered-queues.js';
import { EntryLoader } from './storage/entry-loader.js';
import { isUnfinished, storedJobs } from './storage/flow-jobs.js';
import { flowKeys, parseTag } from './storage/flow-keys.js';
import { deletion } from './storage/flow-records.js';
import { StoredFlow } from './storage/stored-flow.js';

type Store = CheckedFlowStore & LimitStore;

/**
 * If the flow waits for a cycle, moves its suspended jobs to the back of their groups, each after its dependencies.
 * @returns the number of those jobs, or 0
 */
export async function resolveDeadlock(store: CheckedFlowStore, flow: StoredFlow): Promise<number> {
  const members = await flow.loadAll();
  const { order = [] } = sortByDependencies(members.map(({ after }) => after));
  const waiting = order
    .map((index) => members[index]!)
    .filter((member) => isHeldBack(flow, member) && flow.progress(member.index).outcome === undefined)
    .map(({ jobId }) => jobId);
  if (!supportsLimits(store) || !(await leadsToCycle(store, waiting))) return 0;
  // A commit needs a write. This entry never exists.
  const writes = [deletion(flowKeys.parts(flow.id))];
  for (const moveToBack of chunksOf(waiting, LIMITS.entriesMax))
    await store.commit({ writes, moveToBack, essential: true });
  return waiting.length;
}

/** A cycle enters a flow at the head of an ordered group, so the search starts only from such jobs. */
async function leadsToCycle(store: Store, ids: readonly JobId[]): Promise<boolean> {
  const loader = new EntryLoader(store);
  const indexes = new Map<JobId, number>();
  const indexOf = (id: JobId): number => indexes.get(id) ?? indexes.set(id, indexes.size).size - 1;
  for (const id of ids) if ((await headOfGroup(store, await store.job(id))) === id) indexOf(id);
  const waits: number[][] = [];
  // The loop also visits the jobs that it adds.
  for (const id of indexes.keys()) {
    const job = await store.job(id);
    const head = await headOfGroup(store, job);
    const awaited = job?.suspended ? await dependenciesOf(store, loader, job) : [];
    waits.push((head === undefined || head === id ? awaited : [head, ...awaited]).map(indexOf));
  }
  return sortByDependencies(waits).cycle !== undefined;
}

/** Returns `undefined` unless the job is unfinished and in an ordered group. */
async function headOfGroup(store: Store, job: JobDetail | undefined): Promise<JobId | undefined> {
  if (job?.group === undefined || !isUnfinished(job)) return undefined;
  const { queue, group } = job;
  if (!(await orderedQueues(store, [queue])).has(queue)) return undefined;
  return (await store.limitUsage([{ kind: 'group', queue, group }])).usage[0]?.head?.id;
}

async function dependenciesOf(store: Store, loader: EntryLoader, { noticeTag }: JobDetail): Promise<JobId[]> {
  const { id = '', index = 0 } = parseTag(noticeTag) ?? {};
  const flow = await StoredFlow.find(loader, id);
  if (flow === undefined) return [];
  await flow.load([index]);
  const { after, jobId } = flow.member(index);
  await flow.load(after);
  const ids = after.map((dependency) => flow.member(dependency).jobId);
  // The jobs of a batch can be many, and only an ordered group makes them wait for another job.
  if (flow.head.kind === 'flow' || (await orderedQueues(store, flow.intake.queues)).size === 0) return ids;
  for await (const jobs of storedJobs(store, id)) {
    ids.push(...jobs.filter((job) => isUnfinished(job) && job.id !== jobId).map((job) => job.id));
  }
  return ids;
}
