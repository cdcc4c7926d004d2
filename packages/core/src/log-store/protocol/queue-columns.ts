import type { QueueSummary } from '@holdfast/contract';

/**
 * Queue summaries in transit. Each throughput has hundreds of numbers, and cloning them as arrays costs more than
 * computing them. So they are packed into typed arrays, and a series shared by idle queues is sent once.
 */
export interface QueueColumns {
  readonly queues: readonly Omit<QueueSummary, 'throughput'>[];
  readonly fromMs: Float64Array;
  /** `stepMs` and `steps` are the same for all queues of a store. */
  readonly stepMs: number;
  readonly steps: number;
  /** Three offsets into `counts` per queue: its enqueued, completed and failed series. */
  readonly series: Uint32Array;
  readonly counts: Uint32Array;
}

export function packQueues(queues: readonly QueueSummary[]): QueueColumns {
  const places = new Map<readonly number[], number>();
  const series = new Uint32Array(3 * queues.length);
  const fromMs = new Float64Array(queues.length);
  const { stepMs = 0, enqueued: { length: steps } = [] } = queues[0]?.throughput ?? {};
  queues.forEach(({ throughput }, index) => {
    fromMs[index] = throughput.fromMs;
    [throughput.enqueued, throughput.completed, throughput.failed].forEach((one, kind) => {
      const place = places.get(one) ?? places.size * steps;
      places.set(one, place);
      series[3 * index + kind] = place;
    });
  });
  const counts = new Uint32Array(places.size * steps);
  for (const [one, place] of places) counts.set(one, place);
  return { queues: queues.map(withoutThroughput), fromMs, stepMs, steps, series, counts };
}

export function unpackQueues({ queues, fromMs, stepMs, steps, series, counts }: QueueColumns): QueueSummary[] {
  const known = new Map<number, readonly number[]>();
  const at = (index: number): readonly number[] => {
    const place = series[index]!;
    const one = known.get(place) ?? Array.from(counts.subarray(place, place + steps));
    known.set(place, one);
    return one;
  };
  return queues.map((queue, index) => ({
    ...queue,
    throughput: {
      fromMs: fromMs[index]!,
      stepMs,
      enqueued: at(3 * index),
      completed: at(3 * index + 1),
      failed: at(3 * index + 2),
    },
  }));
}

function withoutThroughput({ throughput: _, ...queue }: QueueSummary): Omit<QueueSummary, 'throughput'> {
  return queue;
}
