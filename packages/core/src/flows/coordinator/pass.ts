import type { Entry, EntryWrite, FlowId, JobStore } from '@holdfast/contract';
import {
  STORE_LIMITS as LIMITS,
  LOST_NOTICE_TAG,
  NOTICES_NAMESPACE,
  parseNotice,
  wakeWrite,
} from '@holdfast/contract/internal';
import type { PassResult } from '../../runtime/pass-loop.js';
import { deleteFlow } from '../retention/delete-flow.js';
import { PassRetention } from '../retention/pass-retention.js';
import type { Sweeper } from '../retention/sweeper.js';
import { EntryLoader } from '../storage/entry-loader.js';
import {
  FLOWS_NAMESPACE,
  flowIdOfKey,
  flowKeys,
  parseTag,
  REQUEST_PREFIX,
  UNREADABLE_NAMESPACE,
} from '../storage/flow-keys.js';
import { deletion } from '../storage/flow-records.js';
import { StoredFlow } from '../storage/stored-flow.js';
import { advanceBatch } from './advance-batch.js';
import { advanceFlow } from './advance-flow.js';
import { commitAll, type FlowChange, type MemberNotice } from './flow-change.js';
import { postponed, reconcile, requestReconciliations } from './reconcile.js';

const DUE_PER_PASS = 50;
/** Leaves enough of a commit's writes for a head and all sections of progress. */
const NOTICE_WRITES_PER_FLOW = 890;
/** A notice up to this length is certain to be recorded without an entry of its own. */
const SHORT_NOTICE_LENGTH = 30;

export type OnUnreadable = (error: Error, flow?: FlowId) => void;

/** The reasons to look at one flow. */
interface Work {
  readonly notices: (MemberNotice & { readonly entry: Entry })[];
  readonly due: Entry[];
  writes: number;
}

/**
 * Handles one page of notices and of flows that are due. A notice is deleted, with its version compared, in the commit
 * that records it, so it counts exactly once however many coordinators run.
 */
export async function runPass(store: JobStore, sweeper: Sweeper, onUnreadable: OnUnreadable): Promise<PassResult> {
  const [notices, due] = await Promise.all([
    store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: LIMITS.entriesMax }),
    store.entries({ namespace: FLOWS_NAMESPACE, due: true, limit: DUE_PER_PASS }),
  ]);
  if (notices.entries.length === 0 && due.entries.length === 0) {
    return { outcome: 'idle', nextDueInMs: (due.nextDueAtMs ?? Number.POSITIVE_INFINITY) - due.nowMs };
  }
  const losses = notices.entries.filter(({ value }) => value.startsWith(`${LOST_NOTICE_TAG} `));
  if (losses.length > 0) {
    await requestReconciliations(store);
    const isComplete = await commitAll(store, [{ writes: losses.map(noticeDeletion), decide: [] }]);
    return { outcome: isComplete ? 'progress' : 'conflict' };
  }
  const isRequestId = ({ key }: Entry): boolean => key.startsWith(REQUEST_PREFIX);
  const dueFlows = due.entries.filter((entry) => !isRequestId(entry));
  const { byFlow, unknown } = groupByFlow(notices.entries, dueFlows);
  const loader = new EntryLoader(store);
  // A flow must not end before its last job did, however long the process paused between the two reads.
  const nowMs = Math.max(notices.nowMs, due.nowMs);
  const retention = new PassRetention(loader, sweeper, nowMs);
  const damaged: [FlowId, Work, unknown][] = [];
  const planned = await Promise.all(
    Array.from(byFlow, ([id, work]) =>
      planChange(loader, retention, id, work, nowMs).catch((error) => void damaged.push([id, work, error])),
    ),
  );
  if (loader.failure !== undefined) throw loader.failure.error;

  const changes = planned.filter((change) => change !== undefined);
  for (const { key, version } of due.entries.filter(isRequestId)) {
    changes.push({ writes: [{ ...deletion(key), ifVersion: version }], decide: [] });
  }
  let isComplete = await commitAll(store, changes).finally(() => retention.reportEnds());
  for (const [id, work, cause] of damaged) {
    const entries = work.notices.map(({ entry }) => entry);
    if (await commitAll(store, setAside(entries, work.due, nowMs))) onUnreadable(unreadableFlow(id, cause), id);
    else isComplete = false;
  }
  if (unknown.length > 0 && (await commitAll(store, setAside(unknown, [], nowMs))))
    onUnreadable(unreadableNotices(unknown));
  return { outcome: isComplete ? 'progress' : 'conflict' };
}

/** Keeps the order of each flow's notices. Those that would not fit into its commit are left for the next pass. */
function groupByFlow(
  notices: readonly Entry[],
  due: readonly Entry[],
): { byFlow: Map<FlowId, Work>; unknown: Entry[] } {
  const byFlow = new Map<FlowId, Work>();
  const unknown: Entry[] = [];
  const workOf = (id: FlowId): Work => {
    return byFlow.getOrInsertComputed(id, () => ({ notices: [], due: [], writes: 0 }));
  };
  for (const entry of notices) {
    const notice = parseNotice(entry.value);
    const tag = parseTag(notice?.tag);
    if (notice === undefined || tag === undefined) {
      unknown.push(entry);
      continue;
    }
    const work = workOf(tag.id);
    const mayBeLong = tag.index !== undefined && entry.value.length - entry.value.indexOf('\n') > SHORT_NOTICE_LENGTH;
    work.writes += mayBeLong ? 2 : 1;
    if (work.writes <= NOTICE_WRITES_PER_FLOW) work.notices.push({ entry, index: tag.index, notice });
  }
  for (const entry of due) workOf(flowIdOfKey(entry.key)).due.push(entry);
  return { byFlow, unknown };
}

async function planChange(
  loader: EntryLoader,
  retention: PassRetention,
  id: FlowId,
  { notices, due }: Work,
  nowMs: number,
): Promise<FlowChange> {
  const request = due.find(({ key }) => key === flowKeys.reconciliation(id));
  if (request !== undefined && notices.length === 0) return reconcile(loader, id, request, nowMs);
  const handled = notices.map(({ entry }) => noticeDeletion(entry));
  // Notices go first. Meanwhile the request moves behind the other entries that are due.
  if (request !== undefined) handled.push(postponed(request, nowMs));
  const flow = await StoredFlow.read(loader, id);
  // A dead job can be retried after its flow was deleted.
  if (flow === undefined)
    return { writes: [...handled, ...due.filter((entry) => entry !== request).map(withoutDueTime)], decide: [] };
  const advance = flow.head.kind === 'batch' ? advanceBatch : advanceFlow;
  const change = flow.head.deleting
    ? await deleteFlow(flow, loader)
    : await retention.apply(flow, await advance(flow, notices, nowMs));
  if (flow.head.spawnedBy && flow.head.end && notices.length > 0) handled.push(wakeWrite(id, { atMs: nowMs }));
  return { writes: [...handled, ...change.writes], decide: change.decide };
}

function setAside(notices: readonly Entry[], due: readonly Entry[], nowMs: number): FlowChange[] {
  const moves = notices.map((entry) => [
    noticeDeletion(entry),
    { namespace: UNREADABLE_NAMESPACE, key: entry.key, value: entry.value, dueAtMs: Math.floor(nowMs) },
  ]);
  return [...moves, ...due.map((entry) => [withoutDueTime(entry)])].map((writes) => ({ writes, decide: [] }));
}

function noticeDeletion({ key, version }: Entry): EntryWrite {
  return { namespace: NOTICES_NAMESPACE, key, value: null, ifVersion: version };
}

function withoutDueTime({ key, value, version }: Entry): EntryWrite {
  return { namespace: FLOWS_NAMESPACE, key, value, ifVersion: version };
}

function unreadableFlow(id: FlowId, cause: unknown): Error {
  const message = `The stored flow ${id} cannot be read, so its waiting jobs will not start. Cancel them, then remove it.`;
  return new Error(`${message} Its notices were moved to the entries in ${UNREADABLE_NAMESPACE}.`, { cause });
}

function unreadableNotices(entries: readonly Entry[]): Error {
  const message = `Found notices that do not belong to a flow (${entries.length}, from the key ${entries[0]!.key}).`;
  return new Error(`${message} They were moved to the entries in ${UNREADABLE_NAMESPACE}.`);
}
