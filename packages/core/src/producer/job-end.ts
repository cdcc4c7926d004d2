import { type JobEnd, type JobId, type JobStore, StoreFailedError } from '@holdfast/contract';
import { reportedWait } from '../runtime/current-caller.js';

/** How often a call is repeated after a StoreFailedError. Stores recover automatically, so it is worth retrying. */
const RETRIES_MAX = 3;

/** Waits for a job to end, and lets the calling handler's worker know what it waits for. */
export function waitForEnd(store: JobStore, queue: string, id: JobId, signal?: AbortSignal): Promise<JobEnd> {
  const ending = retried(() => store.waitForEnd(queue, id, signal));
  return reportedWait(store, { jobId: id }, ending);
}

export async function retried<Value>(call: () => Promise<Value>): Promise<Value> {
  for (let retries = 0; ; retries++) {
    try {
      return await call();
    } catch (error) {
      if (!(error instanceof StoreFailedError) || retries === RETRIES_MAX) throw error;
    }
  }
}
