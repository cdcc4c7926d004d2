import type { AlertThresholds, QueuePause } from '@holdfast/contract';

type Thresholds = Required<Omit<AlertThresholds, 'queues'>>;

const DEFAULTS: Thresholds = {
  failureRate: 0.5,
  minFailures: 10,
  backlogMs: 900_000,
  idleMs: 60_000,
  runningMs: 3_600_000,
  pausedMs: 3_600_000,
  scheduleFailures: 1,
  leaseExpiries: 1,
  syncMs: 500,
  diskFreeBytes: 256 * 1024 * 1024,
};

/** What every rule needs. */
export interface RuleContext {
  readonly nowMs: number;
  readonly thresholds?: AlertThresholds | undefined;
}

export function threshold({ thresholds }: RuleContext, name: keyof Thresholds, queue = ''): number {
  const own: Partial<Thresholds> | undefined = thresholds?.queues?.[queue];
  return own?.[name] ?? thresholds?.[name] ?? DEFAULTS[name];
}

export function isForgotten(context: RuleContext, queue: string, { sinceMs, untilMs }: QueuePause): boolean {
  return untilMs === undefined && context.nowMs - sinceMs >= threshold(context, 'pausedMs', queue);
}

/** Keeps one kind of item from crowding out the others. `total` still counts the omitted items. */
export const ITEMS_PER_KIND_MAX = 50;
