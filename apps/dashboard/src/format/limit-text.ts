import type { GroupLimits, LimitScope, Rate } from '@holdfast/contract';
import { formatCount } from './number.js';
import { formatDuration } from './time.js';
import { visibleName, visibleText } from './untrusted-text.js';

/** Formats a rate limit: `100 per 10 s`. */
export function formatRateLimit({ max, perMs, spread }: Rate): string {
  return `${formatCount(max)} per ${formatDuration(perMs)}${spread ? ', evenly spaced' : ''}`;
}

/** Lists the fields that are set: `concurrency 5, no rate limit`. */
export function formatLimits({ concurrency, rate, weight }: GroupLimits): string {
  return [
    concurrency === null ? 'no concurrency limit' : concurrency && `concurrency ${formatCount(concurrency)}`,
    rate === null ? 'no rate limit' : rate && `rate ${formatRateLimit(rate)}`,
    weight && `weight ${weight}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/** Names a scope within a sentence: `the limiter crm for the group acme`. */
export function formatScope(scope: LimitScope): string {
  if (scope.kind === 'queue') return `the queue ${visibleName(scope.queue)}`;
  if (scope.kind === 'group') return `the group ${visibleName(scope.group)}`;
  const group = scope.group === undefined ? '' : ` for the group ${visibleName(scope.group)}`;
  return `the limiter ${visibleText(scope.limiter)}${group}`;
}
