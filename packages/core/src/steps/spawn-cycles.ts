import type { FlowId, JobDetail, JobId } from '@holdfast/contract';
import { supportsLimits } from '@holdfast/contract/rules';
import { orderedQueues } from '../flows/producer/ordered-queues.js';
import { isUnfinished, storedJobs } from '../flows/storage/flow-jobs.js';
import { WaitGraph } from '../flows/wait-graph.js';
import { readSteps } from './storage/read-steps.js';
import type { Waiter } from './storage/step-records.js';
import type { StepStore } from './storage/step-store.js';

/** Finds the parents that wait for themselves, because a job that they spawned is behind them in an ordered group. */
export class SpawnCycles {
  readonly #store: StepStore;
  readonly #graph: WaitGraph | undefined;
  readonly #starting: ReadonlyMap<JobId, FlowId>;

  /** @param starting The waits that are about to begin, which the recorded steps may not show yet. */
  constructor(store: StepStore, starting: ReadonlyMap<JobId, FlowId> = new Map()) {
    this.#starting = starting;
    this.#store = store;
    this.#graph = supportsLimits(store) ? new WaitGraph(store, (job) => this.#childrenOf(job)) : undefined;
  }

  async through({ jobId, queues = [] }: Waiter): Promise<JobId[] | undefined> {
    if (queues.length === 0 || (await orderedQueues(this.#store, queues)).size === 0) return undefined;
    const cycle = await this.#graph?.findCycle([jobId]);
    return cycle?.includes(jobId) ? cycle : undefined;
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
