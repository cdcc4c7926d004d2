/** The time ranges on offer, each with the resolution at which the store keeps it. */
export const TIME_RANGES = [
  { key: '5m', lengthMs: 300_000, stepMs: 1_000, label: '5 min' },
  { key: '1h', lengthMs: 3_600_000, stepMs: 10_000, label: '1 h' },
  { key: '24h', lengthMs: 86_400_000, stepMs: 60_000, label: '24 h' },
] as const;

/** The default range: at most the last hour, trimmed to the first and last interval that has data. */
export const FIT = 'fit';

type FixedTimeRange = (typeof TIME_RANGES)[number];

export type TimeRange = Omit<FixedTimeRange, 'key'> & { readonly key: FixedTimeRange['key'] | typeof FIT };

const [MINUTES, HOUR] = TIME_RANGES;

/** @param uptimeMs A store has measurements only since it was opened, so a young one is shown at finer resolution. */
export function timeRangeOf(key: string | undefined, uptimeMs: number): TimeRange {
  return (
    TIME_RANGES.find((span) => span.key === key) ?? { ...(uptimeMs < MINUTES.lengthMs ? MINUTES : HOUR), key: FIT }
  );
}

/** The first and last moment to draw. `points` are oldest first. */
export function boundsOf(
  span: TimeRange,
  points: readonly { readonly atMs: number }[],
  nowMs: number,
): readonly [fromMs: number, toMs: number] {
  const [first] = points;
  const last = points.at(-1);
  if (span.key === FIT && first !== undefined && last !== undefined) return [first.atMs, last.atMs];
  return [nowMs - span.lengthMs, nowMs];
}
