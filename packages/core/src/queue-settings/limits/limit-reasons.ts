import type { JobDetail, JobStore, LimitBounds, LimitReason, LimitScope, ScopeUsage } from '@holdfast/contract';
import { DEFAULT_COST, limiterScope, limitsInForce, limitsOfGroup } from '@holdfast/contract/internal';
import { rateUse, readLimiters } from './limit-status.js';
import type { LimitTable } from './limit-table.js';

/** A scope that a job counts against. */
interface JobScope {
  readonly scope: LimitScope;
  readonly limits: LimitBounds;
  readonly isOrdered?: boolean;
}

/**
 * The limits that keep a waiting job from starting: those of its group, its queue and its limiters, in that order. A
 * scheduled job gets only the ones that will still apply when it is due.
 */
export async function readReasons(store: JobStore, table: LimitTable, job: JobDetail): Promise<LimitReason[]> {
  const queue = { kind: 'queue', queue: job.queue } as const;
  const groups = { kind: 'groups', queue: job.queue } as const;
  const group = job.group === undefined ? undefined : ({ kind: 'group', queue: job.queue, group: job.group } as const);
  const stored = await table.read(group === undefined ? [queue] : [queue, groups, group]);
  const reasons: LimitReason[] = [];
  const scopes: JobScope[] = [];
  if (group !== undefined) {
    const defaults = limitsInForce(stored.of(groups));
    const own = stored.of(group);
    if (own.paused !== undefined) reasons.push({ kind: 'groupPaused', scope: group, ...own.paused });
    scopes.push({ scope: group, limits: limitsOfGroup(defaults, limitsInForce(own)), isOrdered: !!defaults.ordered });
  }
  const queueLimits = limitsInForce(stored.of(queue));
  scopes.push({ scope: queue, limits: queueLimits });
  for (const { name, limits } of await readLimiters(table, queueLimits.limiters)) {
    const scope = limiterScope(name, limits, job.group);
    if (scope !== undefined) scopes.push({ scope, limits });
  }
  const { usage, nowMs } = await store.limitUsage(scopes.map(({ scope }) => scope));
  for (const [index, scope] of scopes.entries()) {
    reasons.push(...waitsForJob(job, scope, usage[index]!), ...waitsForTime(job, scope, usage[index]!, nowMs));
  }
  return job.state === 'ready' ? reasons : reasons.filter((reason) => appliesAt(reason, job.runAtMs));
}

function waitsForJob(job: JobDetail, { scope, limits, isOrdered }: JobScope, usage: ScopeUsage): LimitReason[] {
  const { head, leased, oldestLease } = usage;
  if (isOrdered && head !== undefined && head.id !== job.id) {
    return [{ kind: 'behindInGroup', scope, jobId: head.id, jobState: head.state }];
  }
  const { concurrency } = limits;
  if (!concurrency || leased < concurrency) return [];
  return [{ kind: 'concurrencyFull', scope, concurrency, leased, ...(oldestLease && { jobId: oldestLease }) }];
}

function waitsForTime(job: JobDetail, { scope, limits }: JobScope, usage: ScopeUsage, nowMs: number): LimitReason[] {
  const reasons: LimitReason[] = [];
  if (usage.heldUntilMs !== undefined) reasons.push({ kind: 'rateLimited', scope, untilMs: usage.heldUntilMs });
  const { rate } = limits;
  if (!rate) return reasons;
  const { atMs } = rateUse(usage, rate, job.cost ?? DEFAULT_COST, nowMs);
  return atMs > nowMs ? [...reasons, { kind: 'rateLimited', scope, untilMs: atMs, rate }] : reasons;
}

/** How many jobs will be running at a later time is unknown. */
function appliesAt(reason: LimitReason, atMs: number): boolean {
  if (reason.kind === 'concurrencyFull') return false;
  return reason.kind === 'behindInGroup' || reason.untilMs === undefined || reason.untilMs > atMs;
}
