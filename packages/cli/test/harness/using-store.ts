import type { JobStore } from '@holdfast/contract';

/** Runs `work` on a store, and closes the store afterwards. */
export async function using<Store extends JobStore, Result>(
  opening: Promise<Store>,
  work: (store: Store) => Promise<Result>,
): Promise<Result> {
  const store = await opening;
  return work(store).finally(() => store.close());
}
