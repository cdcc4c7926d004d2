import { Histogram } from './histogram.js';
import { type Labels, type Sample } from './metric.js';

/** One number for each set of labels. */
export class Counters {
  readonly #counters = new Map<string, { readonly labels: Labels; value: number }>();

  get samples(): Sample[] {
    return [...this.#counters.values()];
  }

  add(labels: Labels, amount = 1): void {
    const key = JSON.stringify(labels);
    const counter = this.#counters.get(key) ?? { labels, value: 0 };
    counter.value += amount;
    this.#counters.set(key, counter);
  }

  deleteWhere(matches: (labels: Labels) => boolean): void {
    for (const [key, { labels }] of this.#counters) if (matches(labels)) this.#counters.delete(key);
  }
}

/** One histogram for each set of labels. */
export class Histograms {
  readonly #bounds: readonly number[];
  readonly #histograms = new Map<string, { readonly labels: Labels; readonly histogram: Histogram }>();

  constructor(bounds: readonly number[]) {
    this.#bounds = bounds;
  }

  get samples(): Sample[] {
    return [...this.#histograms.values()].flatMap(({ labels, histogram }) => histogram.samples(labels));
  }

  observe(labels: Labels, value: number): void {
    const key = JSON.stringify(labels);
    const entry = this.#histograms.get(key) ?? { labels, histogram: new Histogram(this.#bounds) };
    entry.histogram.observe(value);
    this.#histograms.set(key, entry);
  }

  deleteWhere(matches: (labels: Labels) => boolean): void {
    for (const [key, { labels }] of this.#histograms) if (matches(labels)) this.#histograms.delete(key);
  }
}
