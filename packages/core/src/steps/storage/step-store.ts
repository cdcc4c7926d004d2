import { type EntryStore, InvalidArgumentError, type JobStore, type LimitStore } from '@holdfast/contract';
import { supportsFlows } from '@holdfast/contract/rules';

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
  if (supportsSteps(store)) return store;
  throw new InvalidArgumentError(
    'store',
    'This store cannot run steps, because it does not have the capability endNotices. ' +
      'Use the log, PostgreSQL, MySQL or memory store.',
  );
}
