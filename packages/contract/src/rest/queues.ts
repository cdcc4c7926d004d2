import type { Total } from '../job.js';
import type { QueueSummary } from '../queue-status.js';
import type { AttentionItem } from './attention.js';
import type { HistoryResponse } from './history.js';
import type { QueueRates } from './routes.js';
import type { ServerTime } from './shared.js';

/** GET queues */
export interface QueuesQuery {
  /** Text in the name, ignoring case. */
  readonly search?: string;
  /** Names are sorted from A to Z, and everything else from the worst or largest. Default: `status`. */
  readonly sort?:
    | 'status'
    | 'name'
    | 'ready'
    | 'leased'
    | 'retrying'
    | 'upcoming'
    | 'scheduled'
    | 'dead'
    | 'completed'
    | 'oldest'
    | 'rate';
  readonly reverse?: boolean;
  readonly offset?: number;
  /** Default: 50. */
  readonly limit?: number;
  /** The range of `QueueRow.history`. Default: the last hour. */
  readonly fromMs?: number;
  readonly toMs?: number;
}

export interface QueueRow extends Omit<QueueSummary, 'throughput'> {
  readonly rates: QueueRates;
  /** The queue is registered or has a worker, but the store does not know it yet, so it has had no job. */
  readonly isNew?: true;
  /** The most severe of the queue's problems that would raise an alert. */
  readonly problem?: Pick<AttentionItem, 'kind' | 'severity' | 'text' | 'summary' | 'path'>;
  /** No recent check has examined the queue, so it may have a problem that is not shown. */
  readonly isUnchecked?: true;
  /** Absent if it was not recorded. */
  readonly history?: HistoryResponse['queues'][number];
}

export interface QueuesResponse extends ServerTime {
  readonly queues: readonly QueueRow[];
  /** The number of queues that match the search. */
  readonly total: Total;
}

/** GET queues/names */
export interface QueueNamesResponse extends ServerTime {
  readonly queues: readonly { readonly name: string; readonly isPaused?: true; readonly hasDeadJobs?: true }[];
}

/** How actions treat the name of a queue that they write to. `detail` explains a rejection. */
export type QueueNameVerdict =
  /** The name is accepted. `new`: the store has no such queue yet. */
  | { readonly kind: 'existing' | 'new' }
  /** The queue is new and resembles the queue `similar`, so an action needs `allowNewQueue`. */
  | { readonly kind: 'misspelled'; readonly similar: string; readonly detail: string }
  /** The name is always rejected. */
  | { readonly kind: 'invalid'; readonly detail: string };

/** GET queues/verdict?queue=… */
export interface QueueVerdictResponse extends ServerTime {
  readonly verdict: QueueNameVerdict;
}
