import { InvalidArgumentError } from '../errors.js';
import type { Histogram, HistogramName, HistogramsRequest } from '../histograms.js';
import { checkOneOf } from './validation/calls.js';

/** Each power of two is split into 16 buckets, so a bucket spans at most 1/16 of its lower bound. */
const PARTS_BITS = 4;
const PARTS = 2 ** PARTS_BITS;
const VALUE_MAX = 2 ** 32 - 1;

/** The total number of buckets. */
export const HISTOGRAM_BUCKETS = (32 - PARTS_BITS + 1) * PARTS;

export const HISTOGRAM_NAMES: readonly HistogramName[] = [
  'sync',
  'append',
  'claim',
  'queue',
  'run',
  'commitRecords',
  'commitBytes',
];
const STEPS_MS: readonly number[] = [1000, 10_000, 60_000];

/** @throws InvalidArgumentError */
export function checkedHistograms({ name, stepMs, fromMs }: HistogramsRequest): HistogramsRequest {
  checkOneOf('histograms.name', name, HISTOGRAM_NAMES);
  checkOneOf('histograms.stepMs', stepMs, STEPS_MS);
  if (fromMs !== undefined && !Number.isFinite(fromMs)) {
    throw new InvalidArgumentError('histograms.fromMs', fromMs, 'a wall-clock time in milliseconds');
  }
  return { name, stepMs, ...(fromMs === undefined ? {} : { fromMs }) };
}

/** Returns the bucket index of a value. Fractions are rounded down, and values out of range are clamped. */
export function histogramBucket(value: number): number {
  const integer = value < VALUE_MAX ? Math.max(0, Math.floor(value)) : VALUE_MAX;
  if (integer < PARTS) return integer;
  const shift = 31 - Math.clz32(integer) - PARTS_BITS;
  return (shift + 1) * PARTS + ((integer >>> shift) & (PARTS - 1));
}

/** Returns the inclusive lower bound and exclusive upper bound of a bucket. */
export function histogramBucketRange(bucket: number): readonly [from: number, below: number] {
  if (bucket < PARTS) return [bucket, bucket + 1];
  const width = 2 ** (Math.floor(bucket / PARTS) - 1);
  const from = (PARTS + (bucket % PARTS)) * width;
  return [from, from + width];
}

export function mergedHistogram(parts: readonly Histogram[]): Histogram {
  const counts = new Map<number, number>();
  for (const { buckets } of parts) {
    for (const [bucket, count] of buckets) counts.set(bucket, (counts.get(bucket) ?? 0) + count);
  }
  return {
    count: parts.reduce((sum, { count }) => sum + count, 0),
    sum: parts.reduce((sum, part) => sum + part.sum, 0),
    max: parts.reduce((most, { max }) => Math.max(most, max), 0),
    buckets: [...counts].sort(([one], [other]) => one - other),
  };
}

/**
 * Estimates a percentile (0 to 100) as the midpoint of its bucket, capped at the maximum. Returns `undefined` for an
 * empty histogram.
 */
export function histogramPercentile({ count, max, buckets }: Histogram, percentile: number): number | undefined {
  const rank = Math.max(1, Math.ceil((count * percentile) / 100));
  let seen = 0;
  for (const [bucket, inBucket] of buckets) {
    seen += inBucket;
    if (seen < rank) continue;
    const [from, below] = histogramBucketRange(bucket);
    return Math.min(max, (from + below - 1) / 2);
  }
  return undefined;
}
