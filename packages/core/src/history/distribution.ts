import type { Histogram } from '@holdfast/contract';
import { histogramBucket } from '@holdfast/contract/internal';

/** A histogram that is cheap to update and to store. A bucket joins two of `Histogram`, which halves the size. */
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
  addToBucket(into, histogramBucket(value) >> 1, 1);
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
  for (const [bucket, count] of buckets) addToBucket(gain, bucket >> 1, count - (before.get(bucket) ?? 0));
  return gain;
}

export function toHistogram({ sum, max, first, counts }: Distribution): Histogram {
  const buckets: [number, number][] = [];
  for (const [index, count] of counts.entries()) {
    if (count > 0) buckets.push([2 * (first + index), Math.ceil(count / 2)]);
    if (count > 1) buckets.push([2 * (first + index) + 1, Math.floor(count / 2)]);
  }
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
