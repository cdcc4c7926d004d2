import { type HistogramPoint, type JobStore } from '@holdfast/contract';
import { histogramBucketRange } from '@holdfast/contract/internal';
import { Histogram } from './histogram.js';
import { type Labels, type Sample } from './metric.js';

/** Bucket bounds in seconds. */
const BOUNDS = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];
const US_PER_SECOND = 1e6;

/**
 * Adds up a store's per-minute sync histograms into the cumulative histogram that Prometheus expects. The store keeps
 * them for a day, so any shorter scrape interval counts every sync.
 */
export class SyncDurations {
  readonly #histogram = new Histogram(BOUNDS);
  /** The newest minute as it was last read. It may have grown since. */
  #newest: HistogramPoint | undefined;

  async update(store: Pick<JobStore, 'histograms'>): Promise<void> {
    const series = await store.histograms?.({ name: 'sync', stepMs: 60_000, fromMs: this.#newest?.atMs ?? 0 });
    for (const point of series?.points ?? []) this.#add(point);
  }

  /** Empty until the first sync, and so for stores that do not measure syncs. */
  samples(labels: Labels): Sample[] {
    return this.#newest === undefined ? [] : this.#histogram.samples(labels);
  }

  #add(point: HistogramPoint): void {
    // Already counted by an update that overlapped this one.
    if (point.atMs < (this.#newest?.atMs ?? 0)) return;
    const counted = new Map(point.atMs === this.#newest?.atMs ? this.#newest.buckets : []);
    for (const [bucket, count] of point.buckets) {
      const [fromUs, belowUs] = histogramBucketRange(bucket);
      // A store that reopens or changes its owner starts the minute again, and a counter must never decrease.
      const added = Math.max(0, count - (counted.get(bucket) ?? 0));
      this.#histogram.observe((fromUs + belowUs) / 2 / US_PER_SECOND, added);
    }
    this.#newest = point;
  }
}
