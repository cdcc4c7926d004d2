import { StoreFailedError, type StoreHealth } from '@holdfast/contract';
import type { ObservableStore } from './health-log.js';

type Outcome = StoreFailedError['outcome'];

/**
 * Runs a query, but gives up as soon as the store reports that it has failed. Calls to a shared log wait for as long as
 * its owner does not respond, and a health check, a scrape or a shutdown must not wait with them.
 * @param outcome what the error reports if the query has already started
 * @throws StoreFailedError
 */
export async function unlessFailed<Result>(
  store: ObservableStore,
  query: () => Promise<Result>,
  outcome: Outcome = 'rejected',
): Promise<Result> {
  if (store.onHealthChange === undefined) return query();
  const health = store.health();
  if (health.status === 'failed') throw failure(health, 'rejected');
  let stopListening: (() => void) | undefined;
  const failed = new Promise<never>((_resolve, reject) => {
    stopListening = store.onHealthChange?.((changed) => {
      if (changed.status === 'failed') reject(failure(changed, outcome));
    });
  });
  try {
    return await Promise.race([query(), failed]);
  } finally {
    stopListening?.();
  }
}

function failure({ detail = 'The store has failed.' }: StoreHealth, outcome: Outcome): StoreFailedError {
  return new StoreFailedError(outcome, detail);
}
