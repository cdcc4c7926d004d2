import { randomUUID } from 'node:crypto';
import { type Enqueued, HoldfastError, type JobStore, type NewJob } from '@holdfast/contract';

/**
 * Enqueues into an internal queue. A full log store still accepts such a job, so that operators can free space, unless
 * the call was batched with jobs of the application. A call with a request id is never batched, so the retry uses one.
 */
export async function enqueueInternal(store: JobStore, job: NewJob): Promise<Enqueued[]> {
  try {
    return await store.enqueue([job]);
  } catch (error) {
    if (!(error instanceof HoldfastError) || error.code !== 'STORE_FULL') throw error;
    return store.enqueue([job], { requestId: randomUUID() });
  }
}
