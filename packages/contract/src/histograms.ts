/**
 * A measurement that a store records. Durations are in microseconds.
 * - `sync`: the duration of a disk sync.
 * - `append`: how long an enqueue waited for the disk.
 * - `claim`: how long a claim waited for its first job.
 * - `queue`: how long a job was ready before it started.
 * - `run`: the duration of a successful attempt.
 * - `commitRecords`, `commitBytes`: the size of a commit.
 */
export type HistogramName = 'sync' | 'append' | 'claim' | 'queue' | 'run' | 'commitRecords' | 'commitBytes';

/**
 * A histogram with log-linear buckets. Histograms of several intervals merge exactly, with `mergedHistogram`.
 * `histogramPercentile` in `@holdfast/contract/rules` estimates percentiles to within 3.2%.
 */
export interface Histogram {
  readonly count: number;
  readonly sum: number;
  readonly max: number;
  /** The non-empty buckets with their counts, in ascending order. */
  readonly buckets: readonly (readonly [bucket: number, count: number])[];
}

export interface HistogramPoint extends Histogram {
  /** The start of the interval. */
  readonly atMs: number;
}

export interface HistogramsRequest {
  readonly name: HistogramName;
  /**
   * The interval length. One-second intervals are retained for 5 minutes, ten-second ones for an hour, and one-minute
   * ones for a day.
   */
  readonly stepMs: 1000 | 10_000 | 60_000;
  /** Only intervals that begin at or after this wall-clock time. */
  readonly fromMs?: number;
}

/** Intervals without measurements are omitted: they mean no data, not zero. The last interval may be incomplete. */
export interface HistogramSeries {
  readonly stepMs: number;
  readonly points: readonly HistogramPoint[];
}
