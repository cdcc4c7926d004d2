import type { FlowId, JobId, JobStore } from '@holdfast/contract';
import { hasOrderedQueue, orderedQueues } from '../flows/producer/ordered-queues.js';
import { WaitGraph } from '../flows/wait-graph.js';
import { awaitedChildren } from './awaited-children.js';
import type { Waiter } from './storage/step-records.js';

/** After this time, every waiting parent is checked, because a child may have been moved into an ordered queue. */
const LONG_WAIT_MS = 60_000;

/** Finds the parents that wait for themselves, because a job that they spawned is behind them in an ordered group. */
export class SpawnCycles {
  readonly #store: JobStore;
  readonly #graph: WaitGraph;
  #anyOrdered: Promise<boolean> | undefined;

  /** @param starting The waits that are about to begin, which the recorded steps may not show yet. */
  constructor(store: JobStore, starting: ReadonlyMap<JobId, FlowId> = new Map()) {
    this.#store = store;
    this.#graph = new WaitGraph(store, (job) => awaitedChildren(store, job, starting.get(job.id)));
  }

  async through({ jobId, queues = [] }: Waiter, waitedMs: number): Promise<JobId[] | undefined> {
    if (queues.length === 0) return undefined;
    const mayDeadlock =
      waitedMs < LONG_WAIT_MS ? (await orderedQueues(this.#store, queues)).size > 0 : await this.#hasOrderedQueue();
    if (!mayDeadlock) return undefined;
    const cycle = await this.#graph.findCycle([jobId]);
    return cycle?.includes(jobId) ? cycle : undefined;
  }

  #hasOrderedQueue(): Promise<boolean> {
    this.#anyOrdered ??= hasOrderedQueue(this.#store);
    return this.#anyOrdered;
  }
}
