import type { StaleCounts, StaleReason } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';

/** Each follows a count. */
export const staleLabels: Readonly<Record<StaleReason, string>> = {
  expired: 'expired',
  superseded: 'superseded',
  unneeded: 'no longer needed',
};

const explanations: Readonly<Record<StaleReason, (isOne: boolean) => string>> = {
  expired: (isOne) => `${isOne ? 'it' : 'they'} would run later than ${isOne ? 'its' : 'their'} expiry allows`,
  superseded: () => 'a newer job has had the same dedupe key',
  unneeded: (isOne) => `the parent job has continued without ${isOne ? 'it' : 'them'}`,
};

/** The reasons that have jobs. `counts` may have other keys too, as `ActionOutcome.skipped` does. */
function reasonsIn(counts: StaleCounts): { readonly reason: StaleReason; readonly count: number }[] {
  const reasons = Object.keys(staleLabels) as StaleReason[];
  return reasons.map((reason) => ({ reason, count: counts[reason] ?? 0 })).filter(({ count }) => count > 0);
}

export function staleTotal(counts: StaleCounts): number {
  return reasonsIn(counts).reduce((sum, { count }) => sum + count, 0);
}

export const staleText = {
  title: (count: number, isIncluded: boolean) =>
    `${formatNoun(count, 'stale job')} will be ${isIncluded ? 'retried' : 'skipped'}`,
  skipped: (count: number) => `${formatNoun(count, 'stale job')} ${count === 1 ? 'was' : 'were'} skipped`,
  reasons: (counts: StaleCounts) =>
    reasonsIn(counts).map(
      ({ reason, count }) => `${formatCount(count)} ${staleLabels[reason]}: ${explanations[reason](count === 1)}.`,
    ),
  include: (count: number) => `Retry ${count === 1 ? 'this job' : 'these jobs'} too`,
  retry: (count: number) => `Retry the stale ${count === 1 ? 'job' : 'jobs'}…`,
} as const;
