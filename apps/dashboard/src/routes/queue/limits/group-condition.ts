import type { GroupDefaults, GroupStatus } from '@holdfast/contract';

export type GroupCondition =
  | 'held by dead job'
  | 'paused'
  | 'rate limited'
  | 'at limit'
  | 'running'
  | 'waiting'
  | 'idle';

/** The most important fact about a group. Limits of the queue and its limiters are not considered. */
export function conditionOf(group: GroupStatus, { ordered }: GroupDefaults, nowMs: number): GroupCondition {
  const { head, paused, limits, use, leased, waiting } = group;
  if (head?.state === 'dead') return 'held by dead job';
  if (paused !== undefined) return 'paused';
  if ((use.heldUntilMs ?? 0) > nowMs || (waiting > 0 && (use.nextStartAtMs ?? 0) > nowMs)) return 'rate limited';
  if (!ordered && waiting > 0 && leased >= (limits.concurrency ?? Number.POSITIVE_INFINITY)) return 'at limit';
  if (leased > 0) return 'running';
  return waiting > 0 ? 'waiting' : 'idle';
}
