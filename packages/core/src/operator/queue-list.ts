import type {
  Clock,
  JobStore,
  QueueNamesResponse,
  QueueRow,
  QueueSummary,
  QueuesQuery,
  QueuesResponse,
} from '@holdfast/contract';
import { readPausedWorkers } from '../history/paused-workers.js';
import { MINUTE_MS, QUEUES_MAX } from '../history/slots.js';
import { queuesInUse, readConfiguredQueues } from '../queue-settings/declarations/queues-in-use.js';
import type { Application } from './checks/application.js';
import type { HistoryReader } from './views/history-reader.js';
import type { QueueSnapshots } from './views/queue-snapshots.js';
import { SharedQueries } from './views/shared-queries.js';
import { type VisibleQueues, visibleQueues } from './views/visible-queues.js';
import type { Warnings } from './warnings/warnings.js';

const DEFAULT_LIMIT = 50;
const CONFIGURED_QUEUES_SHARED_MS = 10_000;
export const byName = new Intl.Collator('en', { numeric: true }).compare;

/** Each order compares these numbers in turn, largest first, and then the names. */
const SORT_KEYS: Record<NonNullable<QueuesQuery['sort']>, (queue: QueueRow, urgency: number) => number[]> = {
  status: ({ paused, counts, retrying, rates, isNew }, urgency) => [
    urgency,
    Number(paused !== undefined || counts.dead > 0),
    // Only the order of magnitude counts, so that healthy queues keep their places between refreshes.
    Math.ceil(Math.log10(1 + counts.ready + counts.leased + retrying + 60 * rates.completedPerSecond)),
    Number(!isNew),
  ],
  name: () => [],
  ready: ({ counts }) => [counts.ready],
  leased: ({ counts }) => [counts.leased],
  retrying: ({ retrying }) => [retrying],
  scheduled: ({ counts }) => [counts.scheduled],
  upcoming: ({ counts, retrying }) => [counts.scheduled - retrying],
  dead: ({ counts }) => [counts.dead],
  completed: ({ history }) => [history?.completed ?? 0],
  oldest: ({ oldestReadyAtMs = Number.MAX_SAFE_INTEGER }) => [-oldestReadyAtMs],
  rate: ({ rates }) => [rates.enqueuedPerSecond, rates.completedPerSecond],
};

export const QUEUE_SORTS = Object.keys(SORT_KEYS) as (keyof typeof SORT_KEYS)[];

type ListedQueue = VisibleQueues['queues'][number] & Pick<QueueRow, 'isNew'>;

interface QueueListSources {
  readonly store: JobStore;
  readonly application: Application;
  readonly queues: QueueSnapshots;
  readonly history: HistoryReader;
  readonly warnings: Warnings;
}

/** Joins each queue's counts with its worst problem and its history, so that a client needs only one page of them. */
export class QueueList {
  readonly #sources: QueueListSources;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #configured: SharedQueries<Set<string>>;

  constructor(sources: QueueListSources, clock: Pick<Clock, 'now' | 'monotonicMs'>) {
    this.#configured = new SharedQueries(clock, CONFIGURED_QUEUES_SHARED_MS);
    this.#sources = sources;
    this.#clock = clock;
  }

  async page(query: QueuesQuery): Promise<Omit<QueuesResponse, 'serverTimeMs'>> {
    const { search = '', sort = 'status', reverse, offset = 0, limit = DEFAULT_LIMIT } = query;
    // The counts are still listed if the rest cannot be read. Its own routes report the error.
    const [queues, problems, historyOf] = await Promise.all([
      this.inUse(),
      this.#sources.warnings.worstByQueue(),
      this.#readHistory(query).catch(() => undefined),
    ]);
    const urgency = new Map([...problems.keys()].reverse().map((name, index) => [name, index + 1]));
    const keysOf = (row: QueueRow): number[] => SORT_KEYS[sort](row, urgency.get(row.name) ?? 0);
    const text = search.trim().toLowerCase();
    const rows = queues
      .filter(({ name }) => name.toLowerCase().includes(text))
      .map(({ throughput: _throughput, ...queue }): QueueRow => {
        const [problem, history] = [problems.get(queue.name), historyOf?.(queue.name)];
        const isUnchecked = !this.#sources.warnings.isChecked(queue.name);
        return {
          ...queue,
          ...(problem && { problem }),
          ...(isUnchecked && { isUnchecked }),
          ...(history && { history }),
        };
      })
      .sort((one, other) => largestFirst(keysOf(one), keysOf(other)) || byName(one.name, other.name));
    if (reverse) rows.reverse();
    return { queues: rows.slice(offset, offset + limit), total: { value: rows.length, relation: 'exact' } };
  }

  async names(): Promise<QueueNamesResponse['queues']> {
    const queues = (await this.inUse()).sort((one, other) => (one.name < other.name ? -1 : 1));
    return queues.map(({ name, paused, counts }) => ({
      name,
      ...(paused && { isPaused: true }),
      ...(counts.dead > 0 && { hasDeadJobs: true }),
    }));
  }

  /** Also finds a queue that is no longer in use. */
  async find(queue: string): Promise<ListedQueue | undefined> {
    const stored = (await this.#sources.queues.shared()).shown.queues.find(({ name }) => name === queue);
    return stored ?? (await this.inUse()).find(({ name }) => name === queue);
  }

  /** In no particular order. Includes the queues that are registered or have a worker, but have had no job. */
  async inUse(): Promise<ListedQueue[]> {
    const { store, application, queues } = this.#sources;
    const [{ shown }, ofWorkers] = await Promise.all([
      queues.shared(),
      this.#configured.get('workers', () => this.#readWorkerQueues()).catch(() => []),
    ]);
    const expected = new Set([...application.queues().keys(), ...ofWorkers]);
    const inUse = await queuesInUse(store, shown.queues, {
      registered: expected,
      readConfigured: () => this.#configured.get(String(queues.generation), () => readConfiguredQueues(store)),
    });
    // A store does not know a queue before its first job.
    for (const { name } of inUse) expected.delete(name);
    const added = visibleQueues([...expected].map((name) => emptyQueue(name, this.#clock.now())));
    return [...inUse, ...added.queues.map((queue): ListedQueue => ({ ...queue, isNew: true }))];
  }

  async #readWorkerQueues(): Promise<Set<string>> {
    const { store } = this.#sources;
    const [active, paused] = await Promise.all([store.workers(), readPausedWorkers(store, this.#clock.now())]);
    return new Set([...active, ...paused].flatMap(({ queues }) => queues));
  }

  async #readHistory({ fromMs, toMs }: QueuesQuery): Promise<(queue: string) => QueueRow['history']> {
    const { queues, points } = await this.#sources.history.series({
      ...(fromMs !== undefined && { fromMs }),
      // Rounded, so that successive polls share one read.
      ...(toMs !== undefined && { toMs: Math.ceil(toMs / MINUTE_MS) * MINUTE_MS }),
    });
    const recorded = new Map(queues.map((history) => [history.queue, history]));
    const isComplete = queues.length < QUEUES_MAX && points.some(Boolean);
    return (queue) =>
      recorded.get(queue) ?? (isComplete ? { queue, enqueued: 0, completed: 0, failed: 0, trend: [] } : undefined);
  }
}

function emptyQueue(name: string, nowMs: number): QueueSummary {
  return {
    name,
    counts: { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 },
    retrying: 0,
    throughput: { fromMs: nowMs, stepMs: MINUTE_MS, enqueued: [], completed: [], failed: [] },
  };
}

function largestFirst(one: readonly number[], other: readonly number[]): number {
  return one.map((key, index) => other[index]! - key).find(Boolean) ?? 0;
}
