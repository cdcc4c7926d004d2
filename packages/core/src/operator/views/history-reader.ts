import type { Clock, HistogramSeries, HistogramsRequest, HistoryQuery } from '@holdfast/contract';
import { type History, readHistory, readSyncHistory } from '../../history/read-history.js';
import type { HistorySource } from '../../history/read-intervals.js';
import { unsupported } from '../operator-error.js';
import { SharedQueries } from './shared-queries.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 86_400_000;

/** Reads the recorded series, and falls back on what the store has measured since it was opened. */
export class HistoryReader {
  readonly #source: HistorySource;
  readonly #clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly #queries: SharedQueries<History>;

  constructor(source: HistorySource, clock: Pick<Clock, 'now' | 'monotonicMs'>) {
    this.#source = source;
    this.#clock = clock;
    this.#queries = new SharedQueries(clock, 0);
  }

  /** The range defaults to one hour. */
  series(query: Partial<HistoryQuery>): Promise<History> {
    const { fromMs = Math.max(0, (query.toMs ?? this.#clock.now()) - HOUR_MS) } = query;
    // Dashboards poll with a moving start, which the shortest interval would round down anyway.
    const rounded = { ...query, fromMs: fromMs - (fromMs % 10_000) };
    return this.#queries.get(JSON.stringify(rounded), () => readHistory(this.#source, rounded, this.#clock));
  }

  /** Only a request with `toMs` can get a longer interval than it asked for. */
  async latency({ toMs, ...request }: HistogramsRequest & { readonly toMs?: number }): Promise<HistogramSeries> {
    const { store } = this.#source;
    if (store.histograms === undefined) throw unsupported('histograms');
    const recorded = request.name === 'sync' && (await this.#recordedSyncs(request, toMs));
    if (recorded && recorded.points.length > 0) return recorded;
    const { stepMs, points } = await store.histograms(request);
    return { stepMs, points: points.filter(({ atMs }) => atMs < (toMs ?? Infinity)) };
  }

  /** Returns `undefined` if the store's own, finer intervals serve the request better. */
  async #recordedSyncs({ stepMs, fromMs = 0 }: HistogramsRequest, toMs?: number): Promise<HistogramSeries | undefined> {
    const { store } = this.#source;
    const clock = this.#clock;
    if (toMs === undefined) {
      const lastDay = { fromMs: Math.max(fromMs, clock.now() - DAY_MS + MINUTE_MS), stepMs };
      return stepMs === MINUTE_MS ? readSyncHistory(this.#source, lastDay, clock) : undefined;
    }
    if (stepMs < MINUTE_MS) {
      const { recovery } = await store.storage();
      if (recovery.kind === 'new' || recovery.atMs <= fromMs) return undefined;
    }
    return readSyncHistory(this.#source, { fromMs, toMs }, clock);
  }
}
