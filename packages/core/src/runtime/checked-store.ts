import { InvalidArgumentError } from '@holdfast/contract';

/**
 * Catches a missing `await` on the store early. Otherwise the first call would fail with a confusing error.
 * @throws InvalidArgumentError
 */
export function checkedStore<Store extends object>(store: Store, method: keyof Store): Store {
  if (typeof store?.[method] === 'function') return store;
  throw new InvalidArgumentError('store', store, 'an open store', 'Did you forget to await it?');
}
