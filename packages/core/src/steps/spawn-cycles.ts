import type { FlowId, JobDetail, JobId, JobStore } from '@holdfast/contract';
import { hasOrderedQueue, orderedQueues } from '../flows/producer/ordered-queues.js';
import { isUnfinished, storedJobs } from '../flows/storage/flow-jobs.js';
import { WaitGraph } from '../flows/wait-graph.js';
import { readSteps } from './storage/read-steps.js';
import type { Waiter } from './storage/step-records.js';

/** After this time, every waiting parent is checked, because a child may have been moved into an ordered queue. */
const LONG_WAIT_MS = 60_000;

/** Finds the parents that wait for themselves, because a job that they spawned is behind them in an ordered group. */
export class SpawnCycles {
  readonly #store: JobStore;
  readonly #graph: WaitGraph;
  readonly #starting: ReadonlyMap<JobId, FlowId>;
  #anyOrdered: Promise<boolean> | undefined;

  /** @param starting The waits that are about to begin, which the recorded steps may not show yet. */
  constructor(store: JobStore, starting: ReadonlyMap<JobId, FlowId> = new Map()) {
    this.#starting = starting;
    this.#store = store;
    this.#graph = new WaitGraph(store, (job) => this.#childrenOf(job));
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

  async #childrenOf(job: JobDetail): Promise<JobId[]> {
    const steps = job.attemptLog.length === 0 ? [] : await readSteps(this.#store, job, () => undefined);
    const flowId =
      this.#starting.get(job.id) ?? steps.find(({ kind, state }) => kind === 'spawn' && state === 'waiting')?.flowId;
    const ids: JobId[] = [];
    if (flowId === undefined) return ids;
    for await (const jobs of storedJobs(this.#store, flowId))
      ids.push(...jobs.filter(isUnfinished).map(({ id }) => id));
    return ids;
  }
}
