/**
 * In the order in which they must run: the enqueues build the backlog, before the worker has started, and the second
 * process starts last, so that the other workloads have the store to themselves.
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
] as const;

export type WorkloadName = (typeof WORKLOADS)[number]['name'];

/** The speed of a disk or a virtual core drifts within seconds, so a round of these is the mean of short turns. */
export const TURNS_PER_ROUND: Partial<Record<WorkloadName, number>> = { enqueue: 5, 'end-to-end': 3 };

export const WARM_UP_ROUND = 0;

export interface Plan {
  readonly rounds: number;
  readonly scale: number;
}
