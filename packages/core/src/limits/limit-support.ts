import { type EntryStore, InvalidArgumentError, type LimitStore } from '@holdfast/contract';
import { supportsEntries, supportsLimits } from '@holdfast/contract/rules';
import { checkedStore } from '../runtime/checked-store.js';

/** The store methods that limits use. */
export type LimitedStore = EntryStore & LimitStore;

/** @throws InvalidArgumentError */
export function checkedLimitStore(store: Partial<LimitedStore>): LimitedStore {
  if (store instanceof Promise || store === undefined || store === null) checkedStore(store, 'limitUsage');
  if (supportsEntries(store) && supportsLimits(store)) return store;
  throw new InvalidArgumentError(
    'store',
    'This store cannot enforce limits, because it does not implement LimitStore and EntryStore. ' +
      'Use the log, PostgreSQL, MySQL or memory store.',
  );
}
