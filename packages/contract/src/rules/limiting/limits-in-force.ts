import type { LimitScope } from '../../limit-store.js';
import type { GroupDefaults, GroupLimits, LimiterLimits, LimitSettings } from '../../limits.js';

export const DEFAULT_COST = 1;
export const DEFAULT_WEIGHT = 1;

/** The declared limits with the override applied. A `null` is kept, so that it can also override a default. */
export function limitsInForce<Limits>(settings: LimitSettings<Limits> | undefined): Limits {
  return { ...settings?.declared, ...settings?.override?.limits } as Limits;
}

/** The limits of one group, given the limits in force for all groups of its queue and for the group itself. */
export function limitsOfGroup({ ordered, onDead, ...defaults }: GroupDefaults, own?: GroupLimits): GroupLimits {
  return { ...defaults, ...own, ...(ordered && { concurrency: 1 }) };
}

/** Whether dead jobs keep their place in their groups. Retention then spares them. */
export function deadJobsHold({ ordered, onDead }: GroupDefaults): boolean {
  return ordered === true && onDead !== 'continue';
}

/** When a group's pause ends: 0 if it has none, and Infinity if it lasts until the group is resumed. */
export function pauseEndMs(settings: LimitSettings<unknown> | undefined): number {
  return settings?.paused === undefined ? 0 : (settings.paused.untilMs ?? Number.POSITIVE_INFINITY);
}

/** The scope in which a limiter counts a job, or `undefined` if the job is exempt. */
export function limiterScope(
  limiter: string,
  { perGroup }: LimiterLimits,
  group: string | undefined,
): LimitScope | undefined {
  if (!perGroup) return { kind: 'limiter', limiter };
  return group === undefined ? undefined : { kind: 'limiter', limiter, group };
}

/**
 * The scope that `ReleaseItem.hold` applies to. It always includes the job, which could otherwise start again at once.
 * @param limiter The limiter that the hold names, if the job's queue lists it.
 */
export function holdScope(
  { queue, group }: { readonly queue: string; readonly group?: string | undefined },
  limiter?: { readonly name: string; readonly limits: LimiterLimits },
): LimitScope {
  const named = limiter && limiterScope(limiter.name, limiter.limits, group);
  return named ?? (group === undefined ? { kind: 'queue', queue } : { kind: 'group', queue, group });
}
