/** Stores leave the dead members of a flow to the coordinator, which deletes all of them or none. */
import type { JobId, JobStore, Retention } from '@holdfast/contract';
import { deadJobsHold, isFlowMemberTag, limitsInForce, readPages, retentionOf } from '@holdfast/contract/internal';
import { LimitTable } from '../../queue-settings/limits/limit-table.js';
import { chunksOf } from '../../runtime/chunks.js';
import { isQuiet } from '../coordinator/reconcile.js';
import { isHeldBack } from '../flow-view.js';
import { statesOf } from '../storage/current-states.js';
import { EntryLoader } from '../storage/entry-loader.js';
import { flowKeys, parseTag } from '../storage/flow-keys.js';
import { afterAge, type FlowEnd } from '../storage/flow-records.js';
import type { Member, StoredFlow } from '../storage/stored-flow.js';

const BY_RETENTION = { actor: 'retention' };
/** The most queues that `JobStore.plan` reports, and that a head lists. */
const QUEUES_MAX = 100;

/** The members that are recorded as dead. Some of their jobs may have been deleted since. */
export async function deadMembers(flow: StoredFlow): Promise<Member[]> {
  return (await flow.loadAll()).filter(({ index }) => flow.progress(index).outcome === 'dead');
}

export async function stillStored(store: JobStore, members: readonly Member[]): Promise<Member[]> {
  const ids = members.map(({ jobId }) => jobId);
  const states = await statesOf(store, ids);
  return members.filter((_, index) => states[index] !== 'missing');
}

/** Counts the jobs that ran, and at least one per queue, so that a large fan-out does not displace other flows. */
export function countByQueue(flow: StoredFlow, members: readonly Member[]): NonNullable<FlowEnd['deadMembers']> {
  const counts = new Map<string, number>();
  for (const member of members) {
    counts.set(member.queue, (counts.get(member.queue) ?? 0) + (isHeldBack(flow, member) ? 0 : 1));
  }
  return [...counts].slice(0, QUEUES_MAX).map(([queue, count]) => [queue, Math.max(1, count)]);
}

/** When the last of the queues would delete a job that died at the end of the flow. */
export function membersKeptUntilMs({ atMs, deadMembers = [] }: FlowEnd, retention: Retention): number {
  return Math.max(atMs, ...deadMembers.map(([queue]) => afterAge(atMs, retentionOf(retention, queue).dead)));
}

/**
 * Deletes the members unless one holds its group or was just retried, and returns whether it did.
 * @param retains whether a queue still retains them, which matters if one was transferred to it
 */
export async function deleteMembers(
  store: JobStore,
  { flow, loader }: { readonly flow: StoredFlow; readonly loader: EntryLoader },
  members: readonly Member[],
  retains: (queue: string) => boolean,
): Promise<boolean> {
  // Causes go first: if one is retried meanwhile, it is skipped, and its dependants stay.
  const stages = [false, true].map((heldBack) => members.filter((member) => isHeldBack(flow, member) === heldBack));
  const selections = [];
  for (const chunk of stages.flatMap((stage) => chunksOf(stage, QUEUES_MAX))) {
    const ids = chunk.map(({ jobId }) => jobId);
    const plan = await store.plan({ ids });
    const queues = plan.queues.map(({ queue }) => queue);
    if (queues.some(retains) || (await anyHoldsGroup(store, ids, queues))) return false;
    selections.push({ ids, asOf: plan.asOf });
  }
  // A retry before the plans has left a notice or changed the head. `asOf` protects against a later one.
  if (!(await isQuiet(store, flow, loader))) return false;
  for (const selection of selections) {
    const { done, skipped } = await store.remove(selection, BY_RETENTION);
    if (done + (skipped.missing ?? 0) < selection.ids.length) return false;
  }
  return true;
}

/** Applies each queue's age limit to the dead members whose flow was lost, or deleted by an earlier release. */
export async function deleteOrphans(store: JobStore, retention: Retention, nowMs: number): Promise<void> {
  for (const { name: queue, counts } of await store.queues()) {
    const { ageMs } = retentionOf(retention, queue).dead;
    if (counts.dead === 0 || ageMs === null || ageMs > nowMs) continue;
    const holdsGroups = (await holdingQueues(store, [queue])).has(queue);
    const filter = { queue, state: 'dead', updatedBeforeMs: Math.floor(nowMs - ageMs) } as const;
    const { asOf } = await store.plan({ all: { queue, state: 'dead' } });
    for await (const page of readPages((request) => store.browse(filter, request))) {
      const loader = new EntryLoader(store);
      const ids = [];
      for (const { id, group } of page.rows) {
        if (!(holdsGroups && group !== undefined) && (await isOrphan(store, loader, id))) ids.push(id);
      }
      if (ids.length > 0) await store.remove({ ids, asOf }, BY_RETENTION);
    }
  }
}

async function isOrphan(store: JobStore, loader: EntryLoader, id: JobId): Promise<boolean> {
  const tag = (await store.job(id))?.noticeTag;
  if (!isFlowMemberTag(tag)) return false;
  const key = flowKeys.head(parseTag(tag)?.id ?? '');
  await loader.load([key]);
  return loader.get(key) === undefined;
}

async function anyHoldsGroup(store: JobStore, ids: readonly JobId[], queues: readonly string[]): Promise<boolean> {
  const holding = await holdingQueues(store, queues);
  if (holding.size === 0) return false;
  for (const id of ids) {
    const job = await store.job(id);
    if (job?.group !== undefined && holding.has(job.queue)) return true;
  }
  return false;
}

/** Returns those of the queues in which dead jobs hold their groups. */
export async function holdingQueues(store: JobStore, queues: readonly string[]): Promise<Set<string>> {
  const targets = queues.map((queue) => ({ kind: 'groups', queue }) as const);
  const stored = await new LimitTable(store).read(targets);
  return new Set(targets.filter((target) => deadJobsHold(limitsInForce(stored.of(target)))).map(({ queue }) => queue));
}
