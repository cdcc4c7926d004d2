import {
  type EntryStore,
  InvalidArgumentError,
  InvalidJobError,
  type LimitStore,
  type NewJob,
} from '@holdfast/contract';
import { supportsEntries, supportsLimits } from '@holdfast/contract/rules';
import { checkedStore } from '../checked-store.js';

/** The store methods that limits use. */
export type LimitedStore = EntryStore & LimitStore;

const USE_ANOTHER_STORE = 'Use the log, PostgreSQL, MySQL or memory store';

/** @throws InvalidArgumentError */
export function checkedLimitStore(store: Partial<LimitedStore>): LimitedStore {
  if (store instanceof Promise || store === undefined || store === null) checkedStore(store, 'limitUsage');
  if (supportsEntries(store) && supportsLimits(store)) return store;
  throw new InvalidArgumentError(
    'store',
    `This store cannot enforce limits, because it does not implement LimitStore and EntryStore. ${USE_ANOTHER_STORE}.`,
  );
}

/** A store without limits would silently ignore these options. @throws InvalidJobError */
export function checkLimitSupport(store: Partial<LimitStore>, job: NewJob, index: number): void {
  const option = limitOptionOf(job);
  if (option === undefined || supportsLimits(store)) return;
  throw new InvalidJobError(index, option, `needs a store that implements LimitStore. ${USE_ANOTHER_STORE}`);
}

function limitOptionOf({ group, cost, dedupe }: NewJob): string | undefined {
  if (group !== undefined) return 'group';
  if (cost !== undefined) return 'cost';
  return dedupe?.onConflict === 'debounce' ? 'dedupe.onConflict "debounce"' : undefined;
}
