import { isDeepStrictEqual } from 'node:util';
import type { FlowId, JobStore } from '@holdfast/contract';
import { DEFAULT_RETENTION, flowBoundsOf, parseNotice, readPrefix } from '@holdfast/contract/internal';
import { chunksOf } from '../../runtime/chunks.js';
import { commitAll } from '../coordinator/flow-change.js';
import { EntryLoader } from '../storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowIdOfKey, HEAD_PREFIX, UNREADABLE_NAMESPACE } from '../storage/flow-keys.js';
import { afterAge, readableHead } from '../storage/flow-records.js';
import { StoredFlow } from '../storage/stored-flow.js';
import { deadlinesOf, type Policy, retainFlow } from './retain-flow.js';
import { type EndedFlow, exceeds, findSurplus, type Surplus } from './surplus.js';

const FLOWS_PER_COMMIT = 50;

export interface SweepResult {
  /** The number of flows that the next sweep will read again. */
  readonly remaining: number;
  /** False if another sweep is needed, because a flow changed meanwhile or had not been counted yet. */
  readonly isComplete: boolean;
  /** The flows whose sizes were measured. */
  readonly measured: ReadonlyMap<FlowId, EndedFlow>;
}

/** Reads all heads, and handles the flows whose deadlines have changed because of newer flows or other settings. */
export async function sweepFlows(
  store: JobStore,
  policy: Policy,
  before: SweepResult,
  stopped: AbortSignal,
): Promise<SweepResult> {
  const { ended, total, nowMs } = await readEnded(store, before, stopped);
  const outdated: [EndedFlow, Surplus][] = [];
  for (const [flow, surplus] of await findSurplus(store, policy, ended, stopped)) {
    const { end } = flow;
    const stored = end.deadlines ?? deadlinesOf(end, DEFAULT_RETENTION);
    const wanted = deadlinesOf({ ...end, ...surplus }, policy.retention);
    if (isUncounted(flow) || !isDeepStrictEqual(stored, wanted)) outdated.push([flow, surplus]);
  }
  let isComplete = true;
  for (const chunk of chunksOf(outdated.reverse(), FLOWS_PER_COMMIT)) {
    stopped.throwIfAborted();
    const loader = new EntryLoader(store);
    const review = async ([listed, surplus]: [EndedFlow, Surplus]) => {
      const flow = await StoredFlow.require(loader, listed.id);
      const { end } = flow.head;
      if (end?.atMs !== listed.end.atMs || end.state !== listed.end.state) return undefined;
      const change = await retainFlow(flow, Object.assign(end, surplus), loader, policy, nowMs);
      if (isUncounted(listed)) isComplete = false;
      return change;
    };
    const changes = await Promise.all(chunk.map((item) => loader.unlessDamaged(review(item))));
    if (
      !(await commitAll(
        store,
        changes.filter((change) => change !== undefined),
      ))
    )
      isComplete = false;
  }
  const measured = ended.filter(({ sizes }) => Object.keys(sizes).length > 0);
  return { remaining: total - outdated.length, isComplete, measured: new Map(measured.map((flow) => [flow.id, flow])) };
}

/** Earlier releases did not count dead members. */
function isUncounted({ end }: EndedFlow): boolean {
  return end.state === 'dead' && end.deadMembers === undefined;
}

/** Lists the finished flows, starting with the one that ended last. */
async function readEnded(
  store: JobStore,
  { measured }: SweepResult,
  stopped: AbortSignal,
): Promise<{ ended: EndedFlow[]; total: number; nowMs: number }> {
  const ended: EndedFlow[] = [];
  let [total, nowMs] = [0, 0];
  for await (const page of readPrefix(store, FLOWS_NAMESPACE, HEAD_PREFIX)) {
    stopped.throwIfAborted();
    total += page.entries.length;
    nowMs = page.nowMs;
    for (const { key, value } of page.entries) {
      const { end, deleting } = readableHead(value) ?? {};
      if (end === undefined || deleting) continue;
      const id = flowIdOfKey(key);
      const known = measured.get(id);
      ended.push({
        id,
        end,
        headBytes: Buffer.byteLength(value),
        sizes: known?.end.atMs === end.atMs ? known.sizes : {},
      });
    }
  }
  return { ended: ended.sort((one, other) => one.end.atMs - other.end.atMs).reverse(), total, nowMs };
}

/** Applies the limits of dead flows to the notices that were set aside. Their due time is when that happened. */
export async function sweepUnreadable(store: JobStore, { retention }: Policy, nowMs: number): Promise<void> {
  const namespace = UNREADABLE_NAMESPACE;
  const bounds = flowBoundsOf(retention, 'dead');
  const notices = [];
  for await (const { entries } of readPrefix(store, namespace, '')) {
    for (const { key, value, dueAtMs } of entries) {
      notices.push({ key, bytes: Buffer.byteLength(value), atMs: dueAtMs ?? parseNotice(value)?.atMs ?? 0 });
    }
  }
  let bytes = 0;
  const expired = notices.reverse().filter((notice, index) => {
    bytes += notice.bytes;
    return exceeds({ count: index + 1, bytes }, bounds) || afterAge(notice.atMs, bounds) <= nowMs;
  });
  await commitAll(
    store,
    expired.map(({ key }) => ({ writes: [{ namespace, key, value: null }], decide: [] })),
  );
}
