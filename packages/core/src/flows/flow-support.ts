import { type EntryStore, InvalidArgumentError, type JobStore, type LimitStore } from '@holdfast/contract';
import { supportsFlows } from '@holdfast/contract/rules';
import { checkedStore } from '../runtime/checked-store.js';

/** The store members that a coordinator uses. */
export type CoordinatorStore = Partial<EntryStore> & Pick<JobStore, 'capabilities'>;

/** The store members that `Flows` uses. */
export type FlowStore<Transaction = never> = Partial<EntryStore<Transaction>> &
  Partial<LimitStore> &
  Pick<JobStore, 'capabilities' | 'job' | 'cancel' | 'redrive'> &
  Partial<Pick<JobStore, 'remove' | 'endJobs'>>;

/** A store that has passed `checkFlowSupport`. */
export type CheckedFlowStore<Transaction = never> = FlowStore<Transaction> & EntryStore<Transaction>;

/** @throws InvalidArgumentError */
export function checkFlowSupport<Store extends CoordinatorStore>(store: Store): asserts store is Store & EntryStore {
  if (store instanceof Promise || store === undefined || store === null) checkedStore(store, 'entries');
  if (supportsFlows(store)) return;
  throw new InvalidArgumentError(
    'store',
    'This store cannot run flows, because it does not have the capability endNotices. ' +
      'Use the log, PostgreSQL, MySQL or memory store.',
  );
}
