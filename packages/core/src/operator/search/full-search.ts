import type { JobStore } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { withRedactedSearch } from '../redaction/redacted-search.js';
import type { Redaction } from '../redaction/redaction.js';
import { withStepSearch } from '../steps/step-search.js';
import { withOperationSearch } from './operation-search.js';
import { withRetrySearch } from './retry-search.js';

/**
 * The store, except that `browse` and `plan` also apply the fields of a filter that stores do not know.
 * @param redaction Without it, a search also matches hidden values.
 * @param signal ends a search at its next read, with the signal's reason
 */
export function withFullSearch(store: JobStore, redaction?: Redaction, signal?: AbortSignal): JobStore {
  const timed = signal ? untilAborted(store, signal) : store;
  const redacted = redaction ? withRedactedSearch(timed, redaction) : timed;
  return withOperationSearch(withRetrySearch(withStepSearch(redacted, redaction)));
}

function untilAborted(store: JobStore, signal: AbortSignal): JobStore {
  return storeView(store, {
    async browse(filter, page) {
      signal.throwIfAborted();
      return store.browse(filter, page);
    },
  });
}
