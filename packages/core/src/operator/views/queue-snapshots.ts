import type { Clock } from '@holdfast/contract';
import { type HistorySource, readIntervals } from '../../history/read-intervals.js';
import { withRecordedThroughput } from '../../history/short-intervals.js';
import { floorTo, MINUTE_MS } from '../../history/slots.js';
import { hasAnySteps } from '../../steps/read-heads.js';
import { countStepRetries, withStepRetries } from '../steps/step-counts.js';
import { SharedQueries } from './shared-queries.js';
import { type VisibleQueues, visibleQueues } from './visible-queues.js';

/** How long a snapshot is reused. The OpenAPI description of `GET overview` states it. */
export const SNAPSHOT_MAX_AGE_MS = 500;
const FAILURE_RATES_SHARED_MS = 5000;

/** The state of all queues at one moment, and its JSON, which is serialized once for all responses. */
export interface QueueSnapshot {
  readonly shown: VisibleQueues;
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
  readonly #clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly #stepRetries: SharedQueries<Map<string, number>>;
  readonly #failureRates: SharedQueries<Map<string, number>>;
  #last: CachedSnapshot | undefined;
  #generation = 0;

  constructor(source: HistorySource, clock: Pick<Clock, 'now' | 'monotonicMs'>) {
    this.#source = source;
    this.#clock = clock;
    this.#stepRetries = new SharedQueries(clock, SNAPSHOT_MAX_AGE_MS);
    this.#failureRates = new SharedQueries(clock, FAILURE_RATES_SHARED_MS);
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
    const source = this.#source;
    const [queues, retries, failureRates] = await Promise.all([
      source.store.queues(),
      // The store's own counters are still shown if its entries cannot be read.
      this.#stepRetries.get(String(this.#generation), () => countStepRetries(source.store)).catch(() => undefined),
      this.#failureRates.get('', () => ratesWithFailedSteps(source, this.#clock.now())).catch(() => undefined),
    ]);
    const shown = visibleQueues(withStepRetries(await withRecordedThroughput(source, queues), retries), failureRates);
    return { shown, json: JSON.stringify(shown) };
  }
}

/**
 * Failures per second since the start of the previous minute, for the queues in which steps have failed. Only the
 * history counts those, so it has more failures than the store.
 */
async function ratesWithFailedSteps(source: HistorySource, nowMs: number): Promise<Map<string, number>> {
  const rates = new Map<string, number>();
  if (!(await hasAnySteps(source.store))) return rates;
  const fromMs = floorTo(MINUTE_MS, nowMs - MINUTE_MS);
  const { slots, queues } = await readIntervals(source, { fromMs }, nowMs);
  for (const { name, throughput } of queues) {
    const recorded = slots.reduce((sum, slot) => sum + (slot?.parts.get(name)?.failed ?? 0), 0);
    const ofStore = throughput.failed.slice(Math.max(0, (fromMs - throughput.fromMs) / throughput.stepMs));
    if (recorded > ofStore.reduce((sum, count) => sum + count, 0))
      rates.set(name, (recorded * 1000) / (nowMs - fromMs));
  }
  return rates;
}
