import type {
  GroupDefaults,
  GroupLimits,
  GroupStatus,
  LimitOverride,
  LimitScope,
  LimitTarget,
  LimitUse,
  QueueLimitStatus,
} from '@holdfast/contract';

/** A queue, its groups, one group or a limiter, in the form in which limits are shown and edited. */
export interface LimitSubject {
  readonly target: LimitTarget;
  /** The limits in force. */
  readonly limits: GroupDefaults;
  /** The limits that apply without the override. */
  readonly inherited: GroupLimits;
  readonly override?: LimitOverride | undefined;
  /** Absent if each group is counted separately. */
  readonly use?: LimitUse | undefined;
}

export function queueSubject(queue: string, { queue: status }: QueueLimitStatus): LimitSubject {
  return { ...status, target: { kind: 'queue', queue }, inherited: status.declared ?? {} };
}

export function defaultsSubject(queue: string, { groups }: QueueLimitStatus): LimitSubject {
  return { ...groups, target: { kind: 'groups', queue }, inherited: groups.declared ?? {} };
}

export function limiterSubjects({ limiters }: QueueLimitStatus): LimitSubject[] {
  return limiters.map((status) => ({
    ...status,
    target: { kind: 'limiter', limiter: status.name },
    inherited: status.declared ?? {},
  }));
}

export function groupSubject(queue: string, status: GroupStatus, defaults: GroupDefaults): LimitSubject {
  const limits = { ...status.limits, ordered: defaults.ordered === true };
  return { ...status, target: { kind: 'group', queue, group: status.group }, limits, inherited: defaults };
}

/** Whether there is anything to show for the subject. */
export function isLimited({ limits, override, use }: LimitSubject): boolean {
  return Boolean(limits.concurrency || limits.rate || limits.weight || limits.ordered || override || use?.heldUntilMs);
}

/** The hold that a `RateLimited` error has put on the subject, unless it has ended. */
export function holdOf(
  { target, use }: LimitSubject,
  nowMs: number,
): { scope: LimitScope; untilMs: number } | undefined {
  const untilMs = use?.heldUntilMs ?? 0;
  return untilMs > nowMs && target.kind !== 'groups' ? { scope: target as LimitScope, untilMs } : undefined;
}
