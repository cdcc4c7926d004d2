import {
  JOB_STATES,
  type JobState,
  type OverviewResponse,
  type QueueRates,
  type QueueSummary,
  type WorkerSummary,
} from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/internal';

export interface VisibleQueues extends Pick<OverviewResponse, 'totals'> {
  readonly queues: readonly (QueueSummary & { readonly rates: QueueRates })[];
}

/** The application's queues with their rates, and the totals. Excludes internal queues. */
export function visibleQueues(all: readonly QueueSummary[], failureRates?: ReadonlyMap<string, number>): VisibleQueues {
  const shown = all.filter(({ name }) => !isInternalQueue(name));
  const queues = shown.map((queue) => ({ ...queue, rates: ratesOf(queue, failureRates?.get(queue.name)) }));
  return { queues, totals: totalsOf(queues) };
}

/** Excludes workers that process only internal queues. */
export function visibleWorkers(workers: readonly WorkerSummary[]): WorkerSummary[] {
  return workers.filter(({ queues }) => queues.length === 0 || !queues.every(isInternalQueue));
}

/** Averages over the last minute of complete intervals, or less if the series is shorter. */
function ratesOf({ throughput }: QueueSummary, recordedFailureRate = 0): QueueRates {
  const { stepMs } = throughput;
  const steps = Math.max(1, Math.round(60_000 / stepMs));
  // Avoids copying the series, because this runs three times per queue every second.
  const perSecond = (series: readonly number[]) => {
    // The last interval is incomplete.
    const until = series.length - 1;
    const from = Math.max(0, until - steps);
    let sum = 0;
    for (let index = from; index < until; index++) sum += series[index]!;
    return until <= from ? 0 : (sum * 1000) / ((until - from) * stepMs);
  };
  return {
    enqueuedPerSecond: perSecond(throughput.enqueued),
    completedPerSecond: perSecond(throughput.completed),
    failedPerSecond: Math.max(recordedFailureRate, perSecond(throughput.failed)),
  };
}

function totalsOf(queues: VisibleQueues['queues']): VisibleQueues['totals'] {
  const counts = Object.fromEntries(
    JOB_STATES.map((state) => [state, queues.reduce((sum, queue) => sum + queue.counts[state], 0)]),
  ) as Record<JobState, number>;
  const sumOf = (rate: keyof QueueRates) => queues.reduce((sum, { rates }) => sum + rates[rate], 0);
  const oldestReadyAtMs = queues.reduce((oldest, queue) => Math.min(oldest, queue.oldestReadyAtMs ?? oldest), Infinity);
  const pausedReady = queues.reduce((sum, queue) => sum + (queue.paused ? queue.counts.ready : 0), 0);
  return {
    counts,
    ...(oldestReadyAtMs < Infinity && { oldestReadyAtMs }),
    ...(pausedReady > 0 && { pausedReady }),
    retrying: queues.reduce((sum, { retrying }) => sum + retrying, 0),
    rates: {
      enqueuedPerSecond: sumOf('enqueuedPerSecond'),
      completedPerSecond: sumOf('completedPerSecond'),
      failedPerSecond: sumOf('failedPerSecond'),
    },
  };
}
