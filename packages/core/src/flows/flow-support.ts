import type { EntryStore, JobStore, LimitStore } from '@holdfast/contract';

/** The store members that a coordinator uses. */
export type CoordinatorStore = Partial<EntryStore> & Pick<JobStore, 'capabilities'>;

/** The store members that `Flows` uses. */
export type FlowStore<Transaction = never> = Partial<EntryStore<Transaction>> &
  Partial<LimitStore> &
  Pick<JobStore, 'capabilities' | 'job' | 'cancel' | 'redrive'> &
  Partial<Pick<JobStore, 'remove' | 'endJobs'>>;

/** A store that is known to support flows. */
export type CheckedFlowStore<Transaction = never> = FlowStore<Transaction> & EntryStore<Transaction>;
