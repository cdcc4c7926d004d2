import type { Random } from '../clock.js';
import type { Backoff, JobDetail } from '../job.js';
import { DEFAULT_BACKOFF } from './validation/jobs.js';

/** At this exponent, any non-zero base exceeds any allowed maximum. */
const EXPONENT_MAX = 53;

/** Bounds the random walk, whose distribution has converged long before this many steps. */
const STEPS_MAX = 1000;

export function backoffDetail(backoff: Backoff): Pick<JobDetail, 'backoff'> {
  const isDefault = Object.entries(DEFAULT_BACKOFF).every(
    ([field, value]) => backoff[field as keyof Backoff] === value,
  );
  return isDefault ? {} : { backoff: { ...backoff } };
}

/** Returns the delay, in whole milliseconds, before the retry that follows failed attempt number `attempt`. */
export function backoffMs(backoff: Backoff, attempt: number, random: Pick<Random, 'fraction'>): number {
  if (backoff.jitter === 'decorrelated') return decorrelatedMs(backoff, attempt, random);
  const growth = backoff.kind !== 'fixed' ? 2 ** Math.min(attempt - 1, EXPONENT_MAX) : 1;
  const delayMs = Math.min(backoff.maxMs, backoff.baseMs * growth);
  if (backoff.jitter === 'additive') return Math.round(delayMs * (1 + random.fraction() / 4));
  return backoff.jitter === 'full' ? Math.round(random.fraction() * delayMs) : delayMs;
}

/**
 * Previous delays are not stored, so each call simulates the random walk from the start. The distribution is the same.
 */
function decorrelatedMs({ baseMs, maxMs }: Backoff, attempt: number, random: Pick<Random, 'fraction'>): number {
  let delayMs = baseMs;
  for (let step = 0; step < Math.min(attempt, STEPS_MAX); step++) {
    delayMs = Math.min(maxMs, baseMs + random.fraction() * (3 * delayMs - baseMs));
  }
  return Math.round(delayMs);
}
