/** Combines stored settings with the usage that the store reports. */
import type {
  GroupPage,
  GroupRow,
  GroupStatus,
  GroupsRequest,
  JobStore,
  LimitBounds,
  LimiterStatus,
  LimitScope,
  LimitSettings,
  LimitsInForce,
  LimitUse,
  QueueLimitStatus,
  Rate,
  ScopeUsage,
} from '@holdfast/contract';
import {
  DEFAULT_COST,
  STORE_LIMITS as LIMITS,
  limitsInForce,
  limitsOfGroup,
  nextStartMs,
  pruneStarts,
  startedCost,
} from '@holdfast/contract/internal';
import type { LimitTable } from './limit-table.js';
import { readGroupRow, readStoppedGroups } from './stopped-groups.js';

/** The limiters that a queue lists, with their settings. */
export async function readLimiters(table: LimitTable, names: readonly string[] = []): Promise<LimiterStatus[]> {
  if (names.length === 0) return [];
  const targets = names.map((limiter) => ({ kind: 'limiter', limiter }) as const);
  const stored = await table.read(targets);
  return targets.map((target) => ({ name: target.limiter, ...inForce(stored.of(target)) }));
}

export async function readQueueStatus(store: JobStore, table: LimitTable, name: string): Promise<QueueLimitStatus> {
  const scope = { kind: 'queue', queue: name } as const;
  const defaults = { kind: 'groups', queue: name } as const;
  const stored = await table.read([scope, defaults]);
  const queue = inForce(stored.of(scope));
  const limiters = await readLimiters(table, queue.limits.limiters);
  const shared = limiters.filter(({ limits }) => !limits.perGroup);
  const scopes = shared.map(({ name: limiter }): LimitScope => ({ kind: 'limiter', limiter }));
  const { usage, nowMs } = await store.limitUsage([...scopes, scope]);
  return {
    queue: { ...queue, use: limitUse(usage.at(-1)!, queue.limits, nowMs) },
    groups: inForce(stored.of(defaults)),
    limiters: limiters.map((limiter) => {
      if (limiter.limits.perGroup) return limiter;
      return { ...limiter, use: limitUse(usage[shared.indexOf(limiter)]!, limiter.limits, nowMs) };
    }),
  };
}

/** The store's groups, followed by those without jobs that have a pause or limits of their own. */
export async function readGroups(
  store: JobStore,
  table: LimitTable,
  request: Required<GroupsRequest>,
  stoppedFirst: boolean,
): Promise<GroupPage<GroupStatus>> {
  const { queue, prefix, limit, heldByDeadJob } = request;
  const [page, configured] = await Promise.all([
    store.groups(request),
    heldByDeadJob ? { groups: [], more: false } : table.groupsWithSettings(queue, prefix, limit + LIMITS.pageRowsMax),
  ]);
  const stopped = stoppedFirst && !heldByDeadJob ? await readStoppedGroups(store, table, request, page) : [];
  const rows = new Map([...stopped, ...page.groups].map((row) => [row.group, row]));
  const states = await readGroupStates(store, table, queue, [...new Set([...rows.keys(), ...configured.groups])]);
  const groups = states.flatMap(({ group, usage, state }): GroupStatus[] => {
    const row = rows.get(group);
    // A group with jobs that is not on the store's page is already part of its total.
    if (row === undefined && usage.head !== undefined) return [];
    return [{ ...(row ?? { group, waiting: 0, leased: 0 }), ...state }];
  });
  const value = page.total.value + groups.filter(({ head }) => head === undefined).length;
  return {
    groups: groups.slice(0, limit),
    total: { value, relation: configured.more ? 'atLeast' : page.total.relation },
  };
}

/** Any key has a status, even one that no job has had. */
export async function readGroup(
  store: JobStore,
  table: LimitTable,
  queue: string,
  group: string,
): Promise<GroupStatus> {
  const { usage, state } = (await readGroupStates(store, table, queue, [group]))[0]!;
  return { ...(await readGroupRow(store, queue, group, usage)), ...state };
}

async function readGroupStates(
  store: JobStore,
  table: LimitTable,
  queue: string,
  keys: readonly string[],
): Promise<{ group: string; usage: ScopeUsage; state: Omit<GroupStatus, keyof GroupRow> }[]> {
  const scopes = keys.map((group) => ({ kind: 'group', queue, group }) as const);
  const defaults = { kind: 'groups', queue } as const;
  const [stored, { usage, nowMs }] = await Promise.all([table.read([defaults, ...scopes]), store.limitUsage(scopes)]);
  return scopes.map((scope, index) => {
    const { declared, ...settings } = stored.of(scope);
    const limits = limitsOfGroup(limitsInForce(stored.of(defaults)), limitsInForce(stored.of(scope)));
    const use = limitUse(usage[index]!, limits, nowMs);
    return { group: scope.group, usage: usage[index]!, state: { ...settings, limits, use } };
  });
}

/** The total cost that counts against a rate, and the earliest time from `nowMs` on at which it allows `cost` more. */
export function rateUse(usage: ScopeUsage, rate: Rate, cost: number, nowMs: number): { started: number; atMs: number } {
  const starts = [...usage.starts];
  pruneStarts(starts, rate, nowMs);
  return { started: startedCost(starts), atMs: nextStartMs(starts, rate, cost, nowMs) };
}

function limitUse(usage: ScopeUsage, { rate }: LimitBounds, nowMs: number): LimitUse {
  const { leased, heldUntilMs } = usage;
  const { started, atMs } = rate ? rateUse(usage, rate, DEFAULT_COST, nowMs) : { started: 0, atMs: nowMs };
  return {
    leased,
    started,
    ...(atMs > nowMs && { nextStartAtMs: atMs }),
    ...(heldUntilMs !== undefined && { heldUntilMs }),
  };
}

function inForce<Limits>(settings: LimitSettings<Limits>): LimitsInForce<Limits> {
  return { ...settings, limits: limitsInForce(settings) };
}
