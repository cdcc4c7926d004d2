import { randomUUID } from 'node:crypto';
import { type Enqueued, HoldfastError, type JobStore, type NewJob } from '@holdfast/contract';

/**
 * Enqueues into a queue of Holdfast's own. A full log store still takes such a job, so that operators can make room, unless it was merged
 * with jobs of the application. A call with a request id is merged with none.
 */
export async function enqueueInternal(store: JobStore, job: NewJob): Promise<Enqueued[]> {
  try {
    return await store.enqueue([job]);
  } catch (error) {
    if (!(error instanceof HoldfastError) || error.code !== 'STORE_FULL') throw error;
    return store.enqueue([job], { requestId: randomUUID() });
  }
}
