import type { JobStore } from '@holdfast/contract';
import { nearMiss } from '@holdfast/contract/filter';
import { isInternalQueue } from '@holdfast/contract/rules';
import { ApiError } from '../http/api-error.js';

interface NamedQueue {
  readonly queue: string;
  readonly allowNewQueue?: boolean | undefined;
}

/**
 * A store creates any queue that is named, so a typo would pause or fill a queue that no worker reads.
 * @throws ApiError if the queue does not exist but resembles one that does, unless the request allows a new queue.
 */
export async function rejectMisspelledQueue(store: JobStore, named: NamedQueue, field = 'queue'): Promise<void> {
  // Listing every queue is expensive, and only needed for a suggestion.
  if (named.allowNewQueue === true || (await store.queues([named.queue]))[0]?.name === named.queue) return;
  const names = (await store.queues()).map(({ name }) => name).filter((name) => !isInternalQueue(name));
  const similar = nearMiss(named.queue, names);
  if (similar === undefined) return;
  const problem = `Unknown queue ${JSON.stringify(named.queue)}. Did you mean ${JSON.stringify(similar)}?`;
  const advice = 'If it is a new queue, add "allowNewQueue": true to the API request. Nothing was changed.';
  throw new ApiError(400, 'QUEUE_MISSPELLED', `${problem} ${advice}`, field);
}
