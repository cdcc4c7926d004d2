/** In the order in which they must run: the enqueues build the backlog, before the worker has started. */
export const WORKLOADS = [
  { name: 'enqueue' },
  { name: 'enqueue-in-flight' },
  { name: 'drain' },
  { name: 'end-to-end' },
  { name: 'http-only' },
  { name: 'latency' },
] as const;

export type WorkloadName = (typeof WORKLOADS)[number]['name'];

export const WARM_UP_ROUND = 0;

export interface Plan {
  readonly rounds: number;
  readonly scale: number;
}
