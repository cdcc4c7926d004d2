import type { JobStore } from '@holdfast/contract';
import { withRedactedSearch } from '../redaction/redacted-search.js';
import type { Redaction } from '../redaction/redaction.js';
import { withStepSearch } from '../steps/step-search.js';
import { withDurationSearch } from './duration-search.js';
import { withRetrySearch } from './retry-search.js';

/**
 * The store, except that `browse` and `plan` also apply the fields of a filter that stores do not know.
 * @param redaction Without it, a search also matches hidden values.
 */
export function withFullSearch(store: JobStore, redaction?: Redaction): JobStore {
  const timed = withDurationSearch(store);
  return withRetrySearch(withStepSearch(redaction ? withRedactedSearch(timed, redaction) : timed, redaction));
}
