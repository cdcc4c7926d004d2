import { histogramBucket } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { heatmapOf } from './heatmap.js';

const point = (atMs: number, values: readonly number[]) => ({
  atMs,
  count: values.length,
  sum: values.reduce((total, value) => total + value, 0),
  max: Math.max(...values),
  buckets: values.map((value) => [histogramBucket(value), 1] as const),
});

it('counts every value once and leaves idle intervals empty', () => {
  const points = [point(10_000, [900, 950, 20_000]), point(50_000, [1_000])];
  const { histograms, heatmap } = heatmapOf(points, 10_000, { fromMs: 10_000, toMs: 60_000 });
  const { counts, edges } = heatmap;
  expect(histograms.map((histogram) => histogram?.count)).toEqual([3, undefined, undefined, undefined, 1]);
  expect(counts.flat().reduce((sum, count) => sum + count, 0)).toBe(4);
  expect(Math.max(...counts.flat())).toBe(2);
  expect(edges[0]).toBeLessThanOrEqual(900);
  expect(edges.at(-1)).toBeGreaterThan(20_000);
});

it('merges intervals to fit the column limit without losing values', () => {
  const points = Array.from({ length: 1_440 }, (_, index) => point(index * 60_000, [500 + index, 40_000]));
  const { histograms, stepMs } = heatmapOf(points, 60_000, { fromMs: 0, toMs: 1_440 * 60_000 });
  expect(histograms.length).toBeLessThanOrEqual(150);
  expect(stepMs).toBe(600_000);
  expect(histograms.reduce((sum, histogram) => sum + (histogram?.count ?? 0), 0)).toBe(2_880);
});

it('is empty without points', () => {
  expect(heatmapOf([], 1_000, { fromMs: 0, toMs: 2_000 }).heatmap).toEqual({ edges: [], counts: [[], []] });
});
