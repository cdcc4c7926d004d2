import type { Histogram, HistogramPoint } from '@holdfast/contract';
import type { Heatmap, Intervals, Period } from '../../../charts/series.js';
import { bucketRange, mergeHistograms } from '../../../format/histogram.js';

interface Distributions extends Intervals {
  /** `undefined` for an interval without samples. */
  readonly histograms: readonly (Histogram | undefined)[];
  readonly heatmap: Heatmap;
}

const COLUMNS_MAX = 150;
/** Rows per doubling of the value. */
const ROWS_PER_DOUBLING = 2;

/** Builds a grid of time by value. Adjacent intervals are merged to stay within `COLUMNS_MAX`. */
export function heatmapOf(points: readonly HistogramPoint[], stepMs: number, { fromMs, toMs }: Period): Distributions {
  const columnMs = stepMs * Math.max(1, Math.ceil((toMs - fromMs) / stepMs / COLUMNS_MAX));
  const first = Math.floor(fromMs / columnMs);
  const length = Math.ceil(toMs / columnMs) - first;
  const parts = new Map<number, HistogramPoint[]>();
  for (const point of points) {
    const column = Math.floor(point.atMs / columnMs);
    parts.set(column, [...(parts.get(column) ?? []), point]);
  }
  const edges = edgesOf(points);
  const histograms = Array.from({ length }, (_, index) => {
    const found = parts.get(first + index);
    return found && mergeHistograms(found);
  });
  const counts = histograms.map((histogram) => countsOf(histogram, edges));
  return { fromMs: first * columnMs, stepMs: columnMs, length, histograms, heatmap: { edges, counts } };
}

function edgesOf(points: readonly HistogramPoint[]): readonly number[] {
  const buckets = points.flatMap(({ buckets: all }) => all.map(([bucket]) => bucket));
  if (buckets.length === 0) return [];
  const from = rowOf(Math.max(1, bucketRange(minMax(buckets)[0])[0]));
  const below = rowOf(minMax(points.map(({ max }) => Math.max(1, max)))[1]) + 1;
  return Array.from({ length: below - from + 1 }, (_, index) => 2 ** ((from + index) / ROWS_PER_DOUBLING));
}

/** Avoids `Math.min(...values)`: a day of buckets can exceed the argument limit. */
function minMax(values: readonly number[]): readonly [number, number] {
  let [least = 0] = values;
  let most = least;
  for (const value of values) {
    least = Math.min(least, value);
    most = Math.max(most, value);
  }
  return [least, most];
}

function rowOf(value: number): number {
  return Math.floor(Math.log2(value) * ROWS_PER_DOUBLING);
}

function countsOf(histogram: Histogram | undefined, edges: readonly number[]): readonly number[] {
  const counts = new Array<number>(Math.max(0, edges.length - 1)).fill(0);
  const first = edges[0];
  if (histogram === undefined || first === undefined) return counts;
  for (const [bucket, count] of histogram.buckets) {
    const [from, below] = bucketRange(bucket);
    const row = rowOf(Math.max(1, (from + below - 1) / 2)) - rowOf(first);
    const index = Math.min(counts.length - 1, Math.max(0, row));
    counts[index] = (counts[index] ?? 0) + count;
  }
  return counts;
}
