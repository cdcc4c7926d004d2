import type { JobId, JobRow, JobStore } from '@holdfast/contract';
import { retentionOf } from '@holdfast/contract/internal';
import { holdingQueues, membersKeptUntilMs } from '../../flows/retention/dead-members.js';
import { EntryLoader } from '../../flows/storage/entry-loader.js';
import { parseTag } from '../../flows/storage/flow-keys.js';
import { afterAge, NEVER_MS } from '../../flows/storage/flow-records.js';
import { StoredFlow } from '../../flows/storage/stored-flow.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';

/**
 * Adds `keptUntilMs` to the dead members of flows. A store cannot report it, because the coordinator deletes them
 * together, counting from the end of the flow. Until that end, a member has the earliest time that its queue allows.
 */
export async function withMemberRetention<Row extends JobRow>(
  store: JobStore,
  rows: readonly Row[],
  nowMs: number,
): Promise<readonly Row[]> {
  const spared = rows.filter((row) => row.state === 'dead' && row.keptUntilMs === undefined);
  if (spared.length === 0) return rows;
  const retention = await store.retentionInForce();
  const holding = await holdingQueues(store, [...new Set(spared.map(({ queue }) => queue))]);
  const loader = new EntryLoader(store);
  return mapInBatches(rows, async (row) => {
    if (!spared.includes(row) || (row.group !== undefined && holding.has(row.queue))) return row;
    const earliestMs = afterAge(row.updatedAtMs, retentionOf(retention, row.queue).dead);
    if (earliestMs === NEVER_MS) return row;
    const end = (await loader.unlessDamaged(flowOf(store, loader, row.id)))?.head.end;
    if (end === undefined) return earliestMs > nowMs ? { ...row, keptUntilMs: earliestMs } : row;
    const keptUntilMs = Math.max(earliestMs, membersKeptUntilMs(end, retention));
    return keptUntilMs === NEVER_MS ? row : { ...row, keptUntilMs };
  });
}

async function flowOf(store: JobStore, loader: EntryLoader, id: JobId): Promise<StoredFlow | undefined> {
  const tag = parseTag((await store.job(id))?.noticeTag);
  return tag && StoredFlow.find(loader, tag.id);
}
