import type { Rate } from '@holdfast/contract';

/**
 * The share of a rate that a backlog reached, from the mean time between each start and the one `max` starts later.
 * Unlike a count over the whole run, this does not depend on where the run cuts a window.
 */
export function rateReached(timesMs: readonly number[], { max, perMs }: Rate): number {
  const spans = timesMs.slice(max).map((atMs, index) => atMs - timesMs[index]!);
  return (perMs * spans.length) / spans.reduce((sum, span) => sum + span, 0);
}

/** The most of the ascending times that fall into one span of `windowMs`, excluding its end. */
export function mostInWindow(timesMs: readonly number[], windowMs: number): number {
  let [most, first] = [0, 0];
  for (const [last, atMs] of timesMs.entries()) {
    while (timesMs[first]! <= atMs - windowMs) first++;
    most = Math.max(most, last - first + 1);
  }
  return most;
}
