import type { Clock } from '@holdfast/contract';

/**
 * A result is reused for this many times as long as its query took, so polling takes a small share of the store's time.
 */
const REUSE_FACTOR = 20;
const REUSE_MS_MAX = 60_000;

interface SharedQuery<Result> {
  readonly result: Promise<Result>;
  /** On the monotonic clock. Infinity while the query is in progress. */
  expiresAtMs: number;
}

/** Reuses the results of expensive queries, so that many dashboards cost as much as one. Failures are not reused. */
export class SharedQueries<Result> {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #reuseMsMin: number;
  readonly #reuseMsMax: number;
  readonly #queries = new Map<string, SharedQuery<Result>>();

  constructor(clock: Pick<Clock, 'monotonicMs'>, reuseMsMin: number, reuseMsMax: number = REUSE_MS_MAX) {
    this.#clock = clock;
    this.#reuseMsMin = reuseMsMin;
    this.#reuseMsMax = reuseMsMax;
  }

  async get(key: string, run: () => Promise<Result>): Promise<Result> {
    const startMs = this.#clock.monotonicMs();
    const existing = this.#queries.get(key);
    if (existing !== undefined && existing.expiresAtMs > startMs) return existing.result;
    for (const [other, { expiresAtMs }] of this.#queries) if (expiresAtMs <= startMs) this.#queries.delete(other);
    const query = { result: run(), expiresAtMs: Number.POSITIVE_INFINITY };
    this.#queries.set(key, query);
    try {
      const result = await query.result;
      const endMs = this.#clock.monotonicMs();
      const reuseMs = Math.min(this.#reuseMsMax, (endMs - startMs) * REUSE_FACTOR);
      query.expiresAtMs = endMs + Math.max(this.#reuseMsMin, reuseMs);
      return result;
    } catch (error) {
      this.#queries.delete(key);
      throw error;
    }
  }
}
