/** A period that includes `fromMs` and excludes `toMs`. */
export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

/** One value per interval. `null` is a gap. */
export interface Series {
  readonly label: string;
  /** A series without a tone is not drawn. It appears only in the legend and the table. */
  readonly tone?: 'accent' | 'caution' | 'danger' | 'muted' | 'text';
  /** Default: a line. */
  readonly shape?: 'area' | 'bars';
  /** Default: the chart's format. */
  readonly format?: (value: number) => string;
  readonly values: readonly (number | null)[];
}

/** The distribution of the values in each interval. */
export interface Heatmap {
  /** Row `n` covers the values from `edges[n]` to `edges[n + 1]`. */
  readonly edges: readonly number[];
  /** For each interval, the number of samples in each row. */
  readonly counts: readonly (readonly number[])[];
}

/** Consecutive intervals of equal length. */
export interface Intervals {
  readonly fromMs: number;
  readonly stepMs: number;
  readonly length: number;
}

export interface ChartData extends Intervals {
  readonly scale: 'linear' | 'log';
  readonly format: (value: number) => string;
  /** Later series are drawn on top. */
  readonly series: readonly Series[];
  readonly heatmap?: Heatmap;
  /** Periods in which nothing was recorded, as opposed to those in which nothing happened. */
  readonly gaps: readonly Period[];
}

export function startOf({ fromMs, stepMs }: Omit<Intervals, 'length'>, index: number): number {
  return fromMs + index * stepMs;
}

/** The period that two intervals span, in either order. */
export function periodOf(intervals: Omit<Intervals, 'length'>, one: number, other: number): Period {
  return { fromMs: startOf(intervals, Math.min(one, other)), toMs: startOf(intervals, Math.max(one, other) + 1) };
}

/** The position of a time on the axis, from 0 to 1. */
export function positionOf({ fromMs, stepMs, length }: Intervals, atMs: number): number {
  return Math.min(1, Math.max(0, (atMs - fromMs) / (stepMs * length)));
}

/** One period for each run of `null` points. */
export function gapsOf(intervals: Omit<Intervals, 'length'>, points: readonly unknown[]): Period[] {
  const gaps: Period[] = [];
  let first = 0;
  for (const [index, point] of points.entries()) {
    if (point !== null) first = index + 1;
    else if (points[index + 1] !== null) gaps.push(periodOf(intervals, first, index));
  }
  return gaps;
}

export function largestOf({ values }: Pick<Series, 'values'>): number {
  return Math.max(0, ...values.map((value) => value ?? 0));
}
