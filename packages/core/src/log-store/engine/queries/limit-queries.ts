import type { GroupHead, GroupPage, GroupsRequest, LimitScope, ScopeUsage, UsageReport } from '@holdfast/contract';
import { compareKeys, holdEndMs, limiterScope, limitKey, pruneStarts } from '@holdfast/contract/internal';
import { formatId } from '../../identity.js';
import { NO_GROUP } from '../../state/groups/group-table.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { scopeGroup } from '../../state/records/usage-record.js';

export interface LimitSources {
  readonly table: JobTable;
  readonly storeTag: string;
}

interface Leased {
  count: number;
  /** The lease with the lowest token, or NONE. */
  oldest: number;
}

export function readUsage(sources: LimitSources, scopes: readonly LimitScope[], nowMs: number): UsageReport {
  const { table, storeTag } = sources;
  const leasedIn = countLeases(table, scopes);
  const usage = scopes.map((scope): ScopeUsage => {
    const { count, oldest } = leasedIn.get(limitKey(scope))!;
    const kept = table.usage.find(scope);
    const rate = kept?.rules.boundsOf(scopeGroup(scope)).rate;
    const starts = kept && rate ? [...kept.starts] : [];
    if (rate) pruneStarts(starts, rate, nowMs);
    const head =
      scope.kind === 'group' ? headOf(table, scope.queue, table.groups.find(scope.queue, scope.group)) : NONE;
    return {
      leased: count,
      ...(oldest !== NONE && { oldestLease: formatId(storeTag, table.columns.id[table.leases.job[oldest]!]!) }),
      starts,
      ...(kept !== undefined && kept.heldUntilMs > nowMs && { heldUntilMs: holdEndMs(kept, nowMs) }),
      ...(head !== NONE && { head: toGroupHead(sources, head) }),
    };
  });
  return { usage, nowMs };
}

/** Visits every group once, and keeps only the best `limit`. */
export function listGroups(sources: LimitSources, request: GroupsRequest): GroupPage {
  const { table } = sources;
  const { groups, members, columns, leases } = table;
  const { queue, limit, prefix = '', heldByDeadJob = false } = request;
  const exact = prefix === '' ? NO_GROUP : groups.find(queue, prefix);
  const order = (one: number, other: number) =>
    Number(other === exact) - Number(one === exact) ||
    members.waiting(other) - members.waiting(one) ||
    compareKeys(groups.keyOf(one), groups.keyOf(other));
  const best: number[] = [];
  let value = 0;
  for (let group = NO_GROUP + 1; group < groups.end; group++) {
    const head = headOf(table, queue, group);
    if (head === NONE || table.shapeOf(head).queue !== queue) continue;
    if (heldByDeadJob && columns.state[head] !== STATE.dead) continue;
    if (prefix !== '' && !groups.keyOf(group).startsWith(prefix)) continue;
    if (++value > 2 * limit && order(group, best[limit - 1]!) > 0) continue;
    if (best.push(group) === 2 * limit) best.sort(order).length = limit;
  }
  const leased = new Map(best.map((group) => [group, 0]));
  for (const lease of leases.all()) {
    const group = groups.of(leases.job[lease]!);
    if (leased.has(group)) leased.set(group, leased.get(group)! + 1);
  }
  const rows = best.sort(order).slice(0, limit);
  return {
    groups: rows.map((group) => ({
      group: groups.keyOf(group),
      waiting: members.waiting(group),
      leased: leased.get(group)!,
      head: toGroupHead(sources, headOf(table, queue, group)),
    })),
    total: { value, relation: 'exact' },
  };
}

/** By `limitKey`. */
function countLeases(table: JobTable, scopes: readonly LimitScope[]): Map<string, Leased> {
  const { leases } = table;
  const counts = new Map(scopes.map((scope): [string, Leased] => [limitKey(scope), { count: 0, oldest: NONE }]));
  for (const lease of leases.all()) {
    for (const scope of scopesOf(table, leases.job[lease]!)) {
      const leased = counts.get(limitKey(scope));
      if (leased === undefined) continue;
      if (leased.count++ === 0 || leases.token[lease]! < leases.token[leased.oldest]!) leased.oldest = lease;
    }
  }
  return counts;
}

function* scopesOf(table: JobTable, slot: number): Iterable<LimitScope> {
  const { name: queue, limits: rules } = table.shapeOf(slot).lane.queue;
  const group = table.groups.keyOfJob(slot);
  yield { kind: 'queue', queue };
  if (group !== undefined) yield { kind: 'group', queue, group };
  if (rules === undefined) return;
  for (const { name, limits } of [...rules.sharedLimiters, ...rules.perGroupLimiters]) {
    const scope = limiterScope(name, limits, group);
    if (scope !== undefined) yield scope;
  }
}

function headOf(table: JobTable, queue: string, group: number): number {
  return table.members.head(group, table.shapes.queue(queue)?.sparesGroups === true);
}

function toGroupHead({ table: { columns }, storeTag }: LimitSources, slot: number): GroupHead {
  return {
    id: formatId(storeTag, columns.id[slot]!),
    state: stateName(columns.state[slot]!) as GroupHead['state'],
    enqueuedAtMs: columns.enqueuedAtMs[slot]!,
  };
}
