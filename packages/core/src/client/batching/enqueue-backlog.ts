import { StoreFailedError } from '@holdfast/contract';
import { LIMITS } from '../../limits.js';

/**
 * The enqueues that have no answer yet: all that a producer which does not await them keeps in memory. Counted by the batch, so that a
 * call pays nothing for it; the batch that reaches a bound is still taken whole.
 */
export class EnqueueBacklog {
  #jobs = 0;
  #weight = 0;
  #refusal: StoreFailedError | undefined;

  /** Why no enqueue is taken now. One error for all who ask: a stack for each would take more memory than a small job. */
  get refusal(): StoreFailedError | undefined {
    return this.#refusal;
  }

  add(jobs: number, weight: number): void {
    this.#jobs += jobs;
    this.#weight += weight;
    if (!this.#isFull) return;
    this.#refusal = new StoreFailedError(
      'rejected',
      `Jobs are enqueued faster than the disk takes them: ${this.#jobs} jobs of about ${this.#weight} bytes wait, and the bound is ` +
        `${LIMITS.backlogJobsMax} jobs or ${LIMITS.backlogBytesMax} bytes. Await earlier enqueues, then try again.`,
    );
  }

  remove(jobs: number, weight: number): void {
    this.#jobs -= jobs;
    this.#weight -= weight;
    if (!this.#isFull) this.#refusal = undefined;
  }

  get #isFull(): boolean {
    return this.#jobs >= LIMITS.backlogJobsMax || this.#weight >= LIMITS.backlogBytesMax;
  }
}
