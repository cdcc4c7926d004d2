import type { FlowId, JobStore, Retention } from '@holdfast/contract';
import { flowBoundsOf, requestIdBoundsOf, retentionOf } from '@holdfast/contract/internal';
import type { FlowChange } from '../coordinator/flow-change.js';
import { isQuiet } from '../coordinator/reconcile.js';
import type { EntryLoader } from '../storage/entry-loader.js';
import { deadSpawnEntry, isAwaitedByStep, isUnfinished, storedJobs } from '../storage/flow-jobs.js';
import { afterAge, type FlowEnd } from '../storage/flow-records.js';
import type { StoredFlow } from '../storage/stored-flow.js';
import { countByQueue, deadMembers, deleteMembers, membersKeptUntilMs, stillStored } from './dead-members.js';
import { deleteFlow } from './delete-flow.js';

const RECHECK_MS_MIN = 1000;
const RECHECK_MS_MAX = 86_400_000;

export interface Policy {
  readonly retention: Retention;
  readonly store: JobStore;
  readonly onError: (error: unknown, flow: FlowId) => void;
}

/** The times at which a flow and its dead members reach their limits. */
export function deadlinesOf(end: FlowEnd, retention: Retention): { flowMs: number; membersMs: number } {
  const flowMs = end.isSurplus ? end.atMs : afterAge(end.atMs, flowBoundsOf(retention, end.state));
  return {
    flowMs: end.isReopenable ? Math.max(flowMs, afterAge(end.atMs, requestIdBoundsOf(retention))) : flowMs,
    membersMs: end.hasSurplusMembers ? end.atMs : membersKeptUntilMs(end, retention),
  };
}

/** Makes a flow that has just ended due at its first deadline. */
export async function scheduleRetention(flow: StoredFlow, end: FlowEnd, { retention }: Policy): Promise<void> {
  if (end.state === 'dead') end.deadMembers = countByQueue(flow, await deadMembers(flow));
  if (flow.head.kind === 'batch' && flow.head.requestId !== undefined) end.isReopenable = true;
  schedule(end, retention, (deadlineMs) => deadlineMs);
}

/** Deletes what has reached its limit, and schedules the next check. A flow outlasts all of its dead jobs. */
export async function retainFlow(
  flow: StoredFlow,
  end: FlowEnd,
  loader: EntryLoader,
  policy: Policy,
  nowMs: number,
): Promise<FlowChange> {
  const { retention } = policy;
  if (end.state === 'dead') await retainMembers(flow, end, loader, policy, nowMs);
  const isOver = deadlinesOf(end, retention).flowMs <= nowMs;
  if (isOver && !(await loader.read((store) => isNeeded(store, flow, loader)))) {
    const requestUntilMs = afterAge(end.atMs, requestIdBoundsOf(retention));
    return deleteFlow(flow, loader, requestUntilMs > nowMs ? requestUntilMs : undefined);
  }
  // No notice reports that a dead job was deleted, so an overdue flow is checked at growing intervals.
  schedule(end, retention, (deadlineMs) =>
    deadlineMs > nowMs ? deadlineMs : nowMs + Math.min(RECHECK_MS_MAX, Math.max(RECHECK_MS_MIN, nowMs - deadlineMs)),
  );
  return { writes: flow.writes(), decide: [] };
}

function schedule(end: FlowEnd, retention: Retention, checkTime: (deadlineMs: number) => number): void {
  const { flowMs, membersMs } = deadlinesOf(end, retention);
  const deadlines = end.deadMembers?.length ? [flowMs, membersMs] : [flowMs];
  end.deadlines = { flowMs, membersMs };
  end.checkAtMs = Math.ceil(Math.min(...deadlines.map(checkTime)));
}

async function retainMembers(
  flow: StoredFlow,
  end: FlowEnd,
  loader: EntryLoader,
  { retention, store, onError }: Policy,
  nowMs: number,
): Promise<void> {
  const recorded = await deadMembers(flow);
  const members = await loader.read((store) => stillStored(store, recorded));
  end.deadMembers = countByQueue(flow, members);
  if (members.length === 0 || deadlinesOf(end, retention).membersMs > nowMs) return;
  const retains = (queue: string): boolean =>
    !end.hasSurplusMembers && afterAge(end.atMs, retentionOf(retention, queue).dead) > nowMs;
  try {
    if (await deleteMembers(store, { flow, loader }, members, retains)) end.deadMembers = [];
  } catch (error) {
    // A corrupt job must not stop the other flows. The next check tries again.
    onError(error, flow.id);
  }
}

/** Whether a step needs its outcomes, or one of its jobs can be retried or just has been. */
async function isNeeded(store: JobStore, flow: StoredFlow, loader: EntryLoader): Promise<boolean> {
  if (flow.head.spawnedBy !== undefined && (await belongsToParent(store, flow.id))) return true;
  if (flow.head.end?.state !== 'dead') return false;
  for await (const jobs of storedJobs(store, flow.id)) {
    if (jobs.some((job) => job.state === 'dead' || isUnfinished(job))) return true;
  }
  return !(await isQuiet(store, flow, loader));
}

/** The waiter moves between two namespaces in both directions, so one of them is read twice. */
async function belongsToParent(store: JobStore, id: FlowId): Promise<boolean> {
  for (const read of [isAwaitedByStep, deadSpawnEntry, isAwaitedByStep]) if (await read(store, id)) return true;
  return false;
}
