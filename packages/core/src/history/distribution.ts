import type { Histogram } from '@holdfast/contract';
import { histogramBucket } from '@holdfast/contract/rules';

/** A histogram in a form that is cheap to update and to store. */
export interface Distribution {
  sum: number;
  max: number;
  /** The bucket of `counts[0]`. */
  first: number;
  counts: number[];
}

export function newDistribution(): Distribution {
  return { sum: 0, max: 0, first: 0, counts: [] };
}

export function addValue(into: Distribution, measured: number): Distribution {
  const value = Math.max(0, Math.round(measured));
  into.sum += value;
  into.max = Math.max(into.max, value);
  addToBucket(into, histogramBucket(value), 1);
  return into;
}

export function addDistribution(into: Distribution, { sum, max, first, counts }: Distribution): Distribution {
  into.sum += sum;
  into.max = Math.max(into.max, max);
  for (let index = 0; index < counts.length; index++) addToBucket(into, first + index, counts[index]!);
  return into;
}

/** The values that a histogram has gained since an earlier reading. */
export function gainOf({ sum, max, buckets }: Histogram, earlier: Histogram | undefined): Distribution {
  const gain = { ...newDistribution(), sum: Math.round(sum - (earlier?.sum ?? 0)), max };
  const before = new Map(earlier?.buckets);
  for (const [bucket, count] of buckets) addToBucket(gain, bucket, count - (before.get(bucket) ?? 0));
  return gain;
}

export function toHistogram({ sum, max, first, counts }: Distribution): Histogram {
  const buckets = counts.map((count, index) => [first + index, count] as const).filter(([, count]) => count > 0);
  return { count: counts.reduce((total, count) => total + count, 0), sum, max, buckets };
}

function addToBucket(into: Distribution, bucket: number, count: number): void {
  if (count <= 0) return;
  const { counts } = into;
  if (counts.length === 0) into.first = bucket;
  for (; into.first > bucket; into.first--) counts.unshift(0);
  while (counts.length <= bucket - into.first) counts.push(0);
  counts[bucket - into.first]! += count;
}
