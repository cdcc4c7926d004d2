import type { RedriveOptions, StaleCounts, StaleReason } from '@holdfast/contract';
import type { CommandContext } from '../command-context.js';
import { counted, countText } from '../terminal/format.js';

const REASONS: readonly (readonly [StaleReason, text: string])[] = [
  ['expired', 'expired'],
  ['superseded', 'superseded by a newer job with the same dedupe key'],
  ['unneeded', 'no longer needed by the parent job'],
];

/** Prints nothing if no job is stale. */
export function printStaleJobs(
  counts: StaleCounts,
  { includeStale, dryRun }: RedriveOptions & { readonly dryRun?: boolean },
  { out }: CommandContext,
): void {
  const found = REASONS.flatMap(([reason, text]) => (counts[reason] ? [{ count: counts[reason], text }] : []));
  const total = found.reduce((sum, { count }) => sum + count, 0);
  if (total === 0) return;
  const reasons = found.map(({ count, text }) => `${countText(count)} ${text}`).join(', ');
  const verb = includeStale ? 'This includes' : dryRun ? 'Would skip' : 'Skipped';
  out.line(`${verb} ${counted(total, 'stale job')}: ${reasons}.`);
  if (!includeStale) out.line(`Use --include-stale to retry ${total === 1 ? 'it' : 'them'} too.`);
}
