import { type JobId, type JobState, StoreClosedError } from '@holdfast/contract';
import { Queue, type QueueOptions } from '@holdfast/core';
import { type JobWaits, WAITS_OVER } from './job-waits.js';

const UNFINISHED: readonly (JobState | undefined)[] = ['scheduled', 'ready', 'leased'];

/** The queue that is injected: it does not wait for jobs beyond the end of its application. */
export class ApplicationQueue extends Queue {
  readonly #waits: JobWaits;

  constructor(name: string, options: QueueOptions, waits: JobWaits) {
    super(name, options);
    this.#waits = waits;
  }

  override async waitFor(id: JobId, options: { readonly signal?: AbortSignal } = {}): Promise<unknown> {
    try {
      return await this.#waits.during(options.signal, (signal) => super.waitFor(id, { ...options, signal }));
    } catch (error) {
      if (error !== WAITS_OVER) throw error;
    }
    // It may have been among the last that the workers finished.
    if (!UNFINISHED.includes((await this.store.job(id))?.state)) return super.waitFor(id, options);
    throw new StoreClosedError(
      `The application is shutting down, and job ${id} has not ended. The job is kept: wait for it again after the next start.`,
    );
  }
}
