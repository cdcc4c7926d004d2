import type { GroupPage, GroupRow, GroupsRequest, JobStore, ScopeUsage } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS } from '@holdfast/contract/internal';
import type { LimitTable } from './limit-table.js';

/**
 * Up to `limit` groups that wait for an operator: those that a dead job holds, by backlog, then paused ones, by key.
 * @param largest the store's page for the request, whose rows need not be read again
 */
export async function readStoppedGroups(
  store: JobStore,
  table: LimitTable,
  request: Required<GroupsRequest>,
  largest: GroupPage,
): Promise<GroupRow[]> {
  const { queue, prefix, limit } = request;
  const isComplete = largest.total.relation === 'exact' && largest.total.value === largest.groups.length;
  const candidates = isComplete ? largest : await store.groups({ ...request, heldByDeadJob: true });
  const rows = candidates.groups.filter(({ head }) => head?.state === 'dead');
  const paused: string[] = [];
  for await (const { group } of table.pausedGroups(queue, prefix)) {
    if (rows.length + paused.length === limit) break;
    if (!rows.some((row) => row.group === group)) paused.push(group);
  }
  if (paused.length === 0) return rows;
  const { usage } = await store.limitUsage(paused.map((group) => ({ kind: 'group', queue, group })));
  for (const [index, group] of paused.entries()) {
    const listed = largest.groups.find((row) => row.group === group);
    rows.push(listed ?? (await readGroupRow(store, queue, group, usage[index]!)));
  }
  return rows;
}

export async function readGroupRow(
  store: JobStore,
  queue: string,
  group: string,
  { head, leased }: ScopeUsage,
): Promise<GroupRow> {
  if (head === undefined) return { group, waiting: 0, leased };
  // The longer page is for a store that does not list an exact match first.
  for (const limit of [1, LIMITS.pageRowsMax]) {
    const row = (await store.groups({ queue, prefix: group, limit })).groups.find((found) => found.group === group);
    if (row !== undefined) return row;
  }
  // Only the head is known, so `waiting` is a lower bound.
  return { group, waiting: head.state === 'ready' || head.state === 'scheduled' ? 1 : 0, leased, head };
}
