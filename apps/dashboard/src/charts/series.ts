/** One line of a chart. A `null` value is a gap. */
export interface Series {
  readonly label: string;
  readonly tone: 'accent' | 'caution' | 'danger' | 'muted';
  readonly values: readonly (number | null)[];
}

export interface TimeSeries {
  readonly timesMs: readonly number[];
  readonly series: readonly Series[];
}

/**
 * Inserts a `null` point wherever intervals are missing, so that the chart breaks its line there. A missing interval
 * had no activity, and a line across it would suggest otherwise.
 */
export function withGaps(data: TimeSeries, stepMs: number): TimeSeries {
  const points = data.timesMs.flatMap((atMs, index) => {
    const before = data.timesMs[index - 1];
    const gap = before !== undefined && atMs - before > stepMs * 1.5;
    return gap
      ? [
          { atMs: before + stepMs, index: -1 },
          { atMs, index },
        ]
      : [{ atMs, index }];
  });
  return {
    timesMs: points.map((point) => point.atMs),
    series: data.series.map((line) => ({ ...line, values: points.map((point) => line.values[point.index] ?? null) })),
  };
}
