import type { Clock, OverviewResponse } from '@holdfast/contract';
import type { HistorySource } from '../../history/read-intervals.js';
import { withRecordedThroughput } from '../../history/short-intervals.js';
import { visibleQueues } from './visible-queues.js';

/** How long a snapshot is reused. Stated in docs/reference/rest-api.md. */
export const SNAPSHOT_MAX_AGE_MS = 500;

/** The state of all queues at one moment, and its JSON, which is serialized once for all responses. */
export interface QueueSnapshot {
  readonly shown: Omit<OverviewResponse, 'serverTimeMs' | 'health'>;
  readonly json: string;
}

interface CachedSnapshot {
  readonly snapshot: Promise<QueueSnapshot>;
  /** Infinity while the query is in progress. */
  endedAtMs: number;
}

/**
 * Caches the store's queue counters briefly, so that many dashboards cost about as much as one. An action on this
 * server invalidates the cache, so the operator sees its effect immediately.
 */
export class QueueSnapshots {
  readonly #source: HistorySource;
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  #last: CachedSnapshot | undefined;
  #generation = 0;

  constructor(source: HistorySource, clock: Pick<Clock, 'monotonicMs'>) {
    this.#source = source;
    this.#clock = clock;
  }

  /** Changes with every `invalidate`, so that other caches can be keyed by it. */
  get generation(): number {
    return this.#generation;
  }

  /** Returns the cached snapshot if it is recent enough, and otherwise takes a new one. */
  shared(maxAgeMs: number = SNAPSHOT_MAX_AGE_MS): Promise<QueueSnapshot> {
    const last = this.#last;
    const isRecent = last !== undefined && this.#clock.monotonicMs() - last.endedAtMs < maxAgeMs;
    return isRecent ? last.snapshot : this.fresh();
  }

  /** Takes a new snapshot and caches it. */
  fresh(): Promise<QueueSnapshot> {
    const next: CachedSnapshot = { snapshot: this.#query(), endedAtMs: Number.POSITIVE_INFINITY };
    this.#last = next;
    next.snapshot.then(
      () => {
        next.endedAtMs = this.#clock.monotonicMs();
      },
      // Failures are not cached.
      () => this.#discard(next),
    );
    return next.snapshot;
  }

  /** Drops the cached snapshot. Call it after any change to the store. */
  invalidate(): void {
    this.#generation++;
    this.#last = undefined;
  }

  #discard(snapshot: CachedSnapshot): void {
    if (this.#last === snapshot) this.#last = undefined;
  }

  async #query(): Promise<QueueSnapshot> {
    const shown = visibleQueues(await withRecordedThroughput(this.#source, await this.#source.store.queues()));
    return { shown, json: JSON.stringify(shown) };
  }
}
