import type { Clock, JobStore } from '@holdfast/contract';
import { SharedServices } from '../../runtime/shared-services.js';
import { Scheduler } from './scheduler.js';

const schedulers = new SharedServices<Scheduler>();

/**
 * Keeps one scheduler running for all workers of a store, if that store supports schedules.
 * @returns a function that leaves. The last worker to leave stops the scheduler.
 */
export function joinSharedScheduler(store: JobStore, clock: Clock, onError: (error: unknown) => void): () => void {
  return schedulers.join(store, () => new Scheduler({ store, clock, id: 'workers', unref: true }), onError).leave;
}
