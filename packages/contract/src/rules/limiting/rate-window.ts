/**
 * An exact sliding window over recent starts. The functions change `starts` in place, so that claims do not allocate.
 */
import type { Starts } from '../../limit-store.js';
import type { Rate } from '../../limits.js';

/** Beyond this many entries, neighbours are merged. */
const ENTRIES_MAX = 128;

/**
 * Drops the starts that no longer count. Starts in the future, left by a clock that was set back, become starts of now.
 * @returns whether one was in the future. The change must then be kept, or that start would never expire on time.
 */
export function pruneStarts(starts: number[], { perMs }: Rate, nowMs: number): boolean {
  let expired = 0;
  while (expired < starts.length && starts[expired]! + perMs <= nowMs) expired += 2;
  if (expired > 0) starts.splice(0, expired);
  let futureCost = 0;
  while (starts.length > 0 && starts[starts.length - 2]! > nowMs) {
    futureCost += starts.pop()!;
    starts.pop();
  }
  if (futureCost > 0) addStart(starts, futureCost, nowMs);
  return futureCost > 0;
}

export function startedCost(starts: Starts): number {
  let total = 0;
  for (let index = 1; index < starts.length; index += 2) total += starts[index]!;
  return total;
}

/**
 * Returns the earliest time, from `nowMs` on, at which a job may start. A job that costs more than `max` needs an empty
 * window. `starts` must be pruned.
 */
export function nextStartMs(starts: Starts, { max, perMs, spread }: Rate, cost: number, nowMs: number): number {
  let atMs = nowMs;
  let excess = startedCost(starts) + cost - max;
  for (let index = 0; excess > 0 && index < starts.length; index += 2) {
    excess -= starts[index + 1]!;
    atMs = starts[index]! + perMs;
  }
  if (!spread || starts.length === 0) return atMs;
  // Rounding down allows rates above one start per millisecond. The window above still enforces `max`.
  const gapMs = Math.min(perMs, Math.floor((starts[starts.length - 1]! * perMs) / max));
  return Math.max(atMs, starts[starts.length - 2]! + gapMs);
}

/** Records a start. `starts` must be pruned. */
export function addStart(starts: number[], cost: number, nowMs: number): void {
  const last = starts.length - 2;
  if (last >= 0 && starts[last] === nowMs) starts[last + 1]! += cost;
  else starts.push(nowMs, cost);
  if (starts.length > 2 * ENTRIES_MAX) mergeClosest(starts);
}

/**
 * Takes back a start, unless it has been dropped or moved to another time. Taking another could exceed the rate.
 * @returns whether it was found
 */
export function removeStart(starts: number[], cost: number, atMs: number): boolean {
  for (let index = starts.length - 2; index >= 0; index -= 2) {
    if (starts[index] !== atMs) continue;
    if (starts[index + 1]! > cost) starts[index + 1]! -= cost;
    else starts.splice(index, 2);
    return true;
  }
  return false;
}

/** The time from which all of the starts can be forgotten. */
export function startsEndMs(starts: Starts, { perMs }: Rate): number {
  return starts.length === 0 ? 0 : starts[starts.length - 2]! + perMs;
}

/**
 * Moves one entry to the time of the next, which can only delay later starts, and picks the entry that delays them
 * least. The newest entry is left alone, because `spread` depends on its cost.
 */
function mergeClosest(starts: number[]): void {
  let best = 0;
  let leastDelay = Number.POSITIVE_INFINITY;
  for (let index = 0; index < starts.length - 4; index += 2) {
    const delay = (starts[index + 2]! - starts[index]!) * starts[index + 1]!;
    if (delay < leastDelay) {
      leastDelay = delay;
      best = index;
    }
  }
  starts[best + 3]! += starts[best + 1]!;
  starts.splice(best, 2);
}
