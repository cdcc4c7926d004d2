import type { DurationPercentiles } from './queue-statistics.js';
import type { ServerTime } from './shared.js';

export interface HistoryQuery {
  readonly fromMs: number;
  /** Exclusive. Default: now. */
  readonly toMs?: number;
  /** Default: all queues. */
  readonly queue?: string;
}

/** `GET history`. The range is widened to whole steps. */
export interface HistoryResponse extends ServerTime {
  /** Whether the store's history is or was recorded. The counts of the last ten minutes are available either way. */
  readonly recording: boolean;
  readonly fromMs: number;
  readonly stepMs: number;
  /** One point per step, about 360 at most. `null` means that no process was recording. */
  readonly points: readonly (HistoryPoint | null)[];
  readonly totals: Omit<HistoryPoint, 'backlog'>;
  /** The queues that were active in the range, by name. Empty with `queue` or `queues=false`. */
  readonly queues: readonly (HistoryCounts & {
    readonly queue: string;
    /** The range in at most 60 equal steps. */
    readonly trend: readonly (HistoryCounts | null)[];
  })[];
  /** The job names of the query's queue, most attempts first. The empty name stands for all that exceed the limit. */
  readonly names: readonly (Pick<HistoryPoint, 'completed' | 'failed' | 'wait' | 'run'> & { readonly name: string })[];
}

export interface HistoryCounts {
  readonly enqueued: number;
  readonly completed: number;
  /** Attempts that failed, lost their lease or were interrupted by a crash, and failed attempts of steps. */
  readonly failed: number;
}

/** In steps below a minute, only the `HistoryCounts` are per step. The rest is in the first point of each minute. */
export interface HistoryPoint extends HistoryCounts {
  /** Jobs whose last attempt failed in a handler or lost its lease. */
  readonly dead: number;
  readonly leaseExpiries: number;
  /** Leases on a log that ended with their process, of the last 1,000. Absent if there are none. */
  readonly interruptedLeases?: number;
  /** The highest sampled values. */
  readonly backlog?: HistoryBacklog;
  /** From a job's enqueue to its first attempt, including any delay. */
  readonly wait?: HistoryDurations;
  readonly run?: HistoryDurations;
  /** The fsyncs of a log store, or the history's own commits on SQL. Absent if the query names a queue. */
  readonly sync?: HistoryDurations;
}

export interface HistoryBacklog {
  readonly ready: number;
  readonly scheduled: number;
  readonly retrying: number;
  readonly leased: number;
  readonly dead: number;
  /** How long the oldest ready job had waited. */
  readonly oldestMs: number;
}

/** The percentiles are estimates, to within about 10%. */
export interface HistoryDurations extends DurationPercentiles {
  readonly count: number;
}
