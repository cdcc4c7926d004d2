import { type FlowDetail, type FlowId, FlowNotFoundError, type FlowsResponse, type JobStore } from '@holdfast/contract';
import type { Flows } from '../../producer/start-flows.js';
import { flowsOf } from '../checks/store-support.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';

/** Reads flows and batches. */
export class FlowReader {
  readonly #store: JobStore;
  readonly #redacted: RedactedJobs;

  constructor(store: JobStore, redacted: RedactedJobs) {
    this.#store = store;
    this.#redacted = redacted;
  }

  async list(query: Parameters<Flows['list']>[0]): Promise<Omit<FlowsResponse, 'serverTimeMs'>> {
    return flowsOf(this.#store).list(query);
  }

  /** @throws FlowNotFoundError */
  async show(id: FlowId): Promise<FlowDetail> {
    const flow = await flowsOf(this.#store).get(id);
    if (flow === undefined) throw new FlowNotFoundError(id);
    return this.#redacted.flow(flow);
  }
}
