import type { EntryStore, JobStore, LimitStore } from '@holdfast/contract';
import { supportsFlows } from '@holdfast/contract/rules';
import { storeFor } from '../../runtime/checked-store.js';

/** The store members that steps use. */
export type StepStore = EntryStore<unknown> &
  Pick<JobStore, 'capabilities' | 'job' | 'runNow' | 'cancel'> &
  Partial<
    Pick<JobStore<unknown>, 'jobInTransaction' | 'health' | 'plan' | 'browse' | 'redrive' | 'remove' | 'queues'> &
      LimitStore
  >;

export function supportsSteps(store: Partial<JobStore>): store is StepStore {
  return supportsFlows(store) && [store.job, store.runNow, store.cancel].every((call) => typeof call === 'function');
}

/** @throws InvalidArgumentError */
export function checkedStepStore(store: Partial<JobStore>): StepStore {
  return storeFor('steps', store, supportsSteps);
}
