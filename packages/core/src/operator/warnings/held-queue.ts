/** Decides whether limits explain why a queue with ready jobs runs none. */
import type { GroupStatus, LimitBounds, LimitUse, QueueLimitStatus } from '@holdfast/contract';

/** Whether the queue's own limits or a shared limiter stop all of its jobs. */
export function holdsWholeQueue({ queue, limiters }: QueueLimitStatus): boolean {
  return [queue, ...limiters].some(({ limits, use }) => use !== undefined && isExhausted(limits, use));
}

/** Whether the groups that cannot run account for all ready jobs, as far as the listing shows. */
export function holdsAllGroups(groups: readonly GroupStatus[], ready: number, isOrdered: boolean): boolean {
  const isHeld = ({ paused, limits, use, head }: GroupStatus) =>
    paused !== undefined || isExhausted(limits, use) || (isOrdered && head?.state !== 'ready');
  const held = groups.filter(isHeld).reduce((sum, { waiting }) => sum + waiting, 0);
  // `waiting` includes scheduled jobs, so the sum alone could hide a group that can run.
  return held >= ready && groups.every((group) => isHeld(group) || group.head?.state !== 'ready');
}

function isExhausted({ concurrency }: LimitBounds, { leased, nextStartAtMs, heldUntilMs }: LimitUse): boolean {
  return (
    heldUntilMs !== undefined || nextStartAtMs !== undefined || leased >= (concurrency ?? Number.POSITIVE_INFINITY)
  );
}
