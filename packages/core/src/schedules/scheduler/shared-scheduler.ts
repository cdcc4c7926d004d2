import type { Clock } from '@holdfast/contract';
import { supportsEntries } from '@holdfast/contract/rules';
import { SharedServices } from '../../runtime/shared-services.js';
import { Scheduler, type SchedulerStore } from './scheduler.js';

const schedulers = new SharedServices<Scheduler>();

/**
 * Keeps one scheduler running for all workers of a store, if that store supports schedules.
 * @returns a function that leaves. The last worker to leave stops the scheduler.
 */
export function joinSharedScheduler(
  store: SchedulerStore,
  clock: Clock,
  onError: (error: unknown) => void,
): () => void {
  if (!supportsEntries(store)) return () => {};
  return schedulers.join(store, () => new Scheduler({ store, clock, id: 'workers', unref: true }), onError).leave;
}
