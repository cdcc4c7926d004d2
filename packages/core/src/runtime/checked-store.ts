import { InvalidArgumentError } from '@holdfast/contract';

const UNSUPPORTED = {
  schedules: 'cannot keep schedules, because it does not implement entries and commit',
  limits: 'cannot enforce limits, because it does not implement LimitStore and EntryStore',
  flows: 'cannot run flows, because it does not have the capability endNotices',
  steps: 'cannot run steps, because it does not have the capability endNotices',
  streams: 'cannot keep streams, because it does not have the capability endNotices',
};

/**
 * Catches a missing `await` on the store early. Otherwise the first call would fail with a confusing error.
 * @throws InvalidArgumentError
 */
export function checkedStore<Store extends object>(store: Store, method: keyof Store): Store {
  if (typeof store?.[method] === 'function') return store;
  throw notOpen(store);
}

/**
 * Checks the store where a feature is constructed, and narrows its type so that the feature's code needs no check.
 * @throws InvalidArgumentError
 */
export function storeFor<Store, Capable extends Store>(
  feature: keyof typeof UNSUPPORTED,
  store: Store,
  isCapable: (store: Store) => store is Capable,
): Capable {
  if (store instanceof Promise || store === undefined || store === null) throw notOpen(store);
  if (isCapable(store)) return store;
  const advice = 'Use the log, PostgreSQL, MySQL or memory store.';
  throw new InvalidArgumentError('store', `This store ${UNSUPPORTED[feature]}. ${advice}`);
}

function notOpen(store: unknown): InvalidArgumentError {
  return new InvalidArgumentError('store', store, 'an open store', 'Did you forget to await it?');
}
