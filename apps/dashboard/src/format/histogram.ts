import type { Histogram } from '@holdfast/contract';

/** Buckets per power of two. Must match `@holdfast/contract`, which a test checks. */
const SUB_BUCKETS = 16;

/** The bucket's lower bound (inclusive) and upper bound (exclusive). */
export function bucketRange(bucket: number): readonly [from: number, below: number] {
  if (bucket < SUB_BUCKETS) return [bucket, bucket + 1];
  const width = 2 ** (Math.floor(bucket / SUB_BUCKETS) - 1);
  const from = (SUB_BUCKETS + (bucket % SUB_BUCKETS)) * width;
  return [from, from + width];
}

/** Merges histograms without loss. Percentiles cannot be averaged, so a percentile of several intervals needs this. */
export function mergeHistograms(parts: readonly Histogram[]): Histogram {
  const counts = new Map<number, number>();
  for (const { buckets } of parts) {
    for (const [bucket, count] of buckets) counts.set(bucket, (counts.get(bucket) ?? 0) + count);
  }
  return {
    count: parts.reduce((sum, part) => sum + part.count, 0),
    sum: parts.reduce((sum, part) => sum + part.sum, 0),
    max: parts.reduce((most, part) => Math.max(most, part.max), 0),
    buckets: [...counts].toSorted(([one], [other]) => one - other),
  };
}

/** Estimates a percentile (0 to 100) as the midpoint of its bucket. Returns `undefined` for an empty histogram. */
export function percentile({ count, max, buckets }: Histogram, percent: number): number | undefined {
  const rank = Math.max(1, Math.ceil((count * percent) / 100));
  let seen = 0;
  for (const [bucket, inBucket] of buckets) {
    seen += inBucket;
    if (seen < rank) continue;
    const [from, below] = bucketRange(bucket);
    return Math.min(max, (from + below - 1) / 2);
  }
  return undefined;
}
