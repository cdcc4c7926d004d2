import type { QueueThroughput } from '@holdfast/contract';

const RATE_OVER_MS = 60_000;

export interface Rates {
  readonly enqueued: number;
  readonly completed: number;
  readonly failed: number;
}

/** Drops the unfinished interval, which would look like a sudden fall in throughput. */
export function completeIntervals(throughput: QueueThroughput, nowMs: number): QueueThroughput {
  const { fromMs, stepMs } = throughput;
  const complete = Math.max(0, Math.floor((nowMs - fromMs) / stepMs));
  return {
    fromMs,
    stepMs,
    enqueued: throughput.enqueued.slice(0, complete),
    completed: throughput.completed.slice(0, complete),
    failed: throughput.failed.slice(0, complete),
  };
}

/** Jobs per second over roughly the last minute, or `undefined` without data. Expects complete intervals. */
export function recentRates(throughput: QueueThroughput): Rates | undefined {
  const points = Math.min(throughput.enqueued.length, Math.max(1, Math.round(RATE_OVER_MS / throughput.stepMs)));
  if (points === 0) return undefined;
  const seconds = (points * throughput.stepMs) / 1_000;
  const rate = (values: readonly number[]) => sum(values.slice(-points)) / seconds;
  return {
    enqueued: rate(throughput.enqueued),
    completed: rate(throughput.completed),
    failed: rate(throughput.failed),
  };
}

/** Adds up the series of several queues. They may have been read an interval apart, so they are aligned by time. */
export function totalThroughput(all: readonly QueueThroughput[]): QueueThroughput {
  const [first] = all;
  const stepMs = first?.stepMs ?? 1;
  const fromMs = all.reduce((latest, queue) => Math.max(latest, queue.fromMs), 0);
  const total = (key: keyof Rates) =>
    (first?.[key] ?? []).map((_, index) =>
      sum(all.map((queue) => queue[key][index + (fromMs - queue.fromMs) / stepMs] ?? 0)),
    );
  return { fromMs, stepMs, enqueued: total('enqueued'), completed: total('completed'), failed: total('failed') };
}

export function sumsOf({ enqueued, completed, failed }: QueueThroughput): Record<keyof Rates, number> {
  return { enqueued: sum(enqueued), completed: sum(completed), failed: sum(failed) };
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
