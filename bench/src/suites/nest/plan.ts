/**
 * In the order in which they must run: the enqueues build the backlog, before the worker has started. The second
 * process starts late, so that the other workloads have the store to themselves. Large payloads come last, because
 * the compaction and vacuuming that they cause would slow the next workload.
 */
export const WORKLOADS = [
  { name: 'enqueue' },
  { name: 'enqueue-in-flight' },
  { name: 'enqueue-bulk' },
  { name: 'drain' },
  { name: 'drain-10' },
  { name: 'end-to-end' },
  { name: 'http-only' },
  { name: 'latency' },
  { name: 'two-process-latency' },
  { name: 'large-payload' },
] as const;

export type WorkloadName = (typeof WORKLOADS)[number]['name'];

/** The speed of a disk or a virtual core drifts within seconds, so a round of these is the mean of short turns. */
export const TURNS_PER_ROUND: Partial<Record<WorkloadName, number>> = {
  enqueue: 5,
  'end-to-end': 3,
  'large-payload': 2,
};

export const WARM_UP_ROUND = 0;

export interface Plan {
  readonly rounds: number;
  readonly scale: number;
}
