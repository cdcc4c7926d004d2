import { StoreFailedError } from '@holdfast/contract';
import { LIMITS } from '../../bounds.js';

/**
 * Limits the enqueues in flight, which bounds the memory of a producer that does not await them. Counting is per batch,
 * so it costs a call nothing. The batch that reaches a limit is still accepted in full.
 */
export class EnqueueBacklog {
  #jobs = 0;
  #weight = 0;
  #rejection: StoreFailedError | undefined;

  /**
   * The error for new enqueues while the backlog is full. It is shared, because a stack trace is larger than a small
   * job.
   */
  get rejection(): StoreFailedError | undefined {
    return this.#rejection;
  }

  get weight(): number {
    return this.#weight;
  }

  add(jobs: number, weight: number): void {
    this.#jobs += jobs;
    this.#weight += weight;
    if (!this.#isFull) return;
    this.#rejection = new StoreFailedError(
      'rejected',
      `Jobs are being enqueued faster than the disk can store them: ${this.#jobs} jobs (about ${this.#weight} bytes) ` +
        `are pending, and the limit is ${LIMITS.backlogJobsMax} jobs or ${LIMITS.backlogBytesMax} bytes. ` +
        'Await earlier enqueues, then try again.',
    );
  }

  remove(jobs: number, weight: number): void {
    this.#jobs -= jobs;
    this.#weight -= weight;
    if (!this.#isFull) this.#rejection = undefined;
  }

  get #isFull(): boolean {
    return this.#jobs >= LIMITS.backlogJobsMax || this.#weight >= LIMITS.backlogBytesMax;
  }
}
