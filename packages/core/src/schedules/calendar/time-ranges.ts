import type { Calendar } from './calendar.js';

/** The times that are later than `afterMs`, and not later than `untilMs`. */
export type TimeRange = readonly [afterMs: number, untilMs: number];

/** Returns a calendar that has no ticks within the ranges. */
export function withoutRanges(calendar: Calendar, ranges: readonly TimeRange[]): Calendar {
  return (fromMs) => {
    for (let tickMs = calendar(fromMs); tickMs !== undefined;) {
      const atMs = tickMs;
      const range = ranges.find(([afterMs, untilMs]) => afterMs < atMs && atMs <= untilMs);
      if (range === undefined) return tickMs;
      tickMs = calendar(range[1]);
    }
    return undefined;
  };
}

/** Returns the parts of `whole` that none of the ranges covers, in order. */
export function uncovered(whole: TimeRange, ranges: readonly TimeRange[]): TimeRange[] {
  const parts: TimeRange[] = [];
  let fromMs = whole[0];
  for (const [afterMs, untilMs] of ranges.toSorted((one, other) => one[0] - other[0])) {
    parts.push([fromMs, Math.min(afterMs, whole[1])]);
    fromMs = Math.max(fromMs, untilMs);
  }
  parts.push([fromMs, whole[1]]);
  return parts.filter(([afterMs, untilMs]) => afterMs < untilMs);
}
