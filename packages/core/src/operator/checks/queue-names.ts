import type { BulkTarget, JobId, JobStore } from '@holdfast/contract';
import { checkText, isInternalQueue, STORE_LIMITS } from '@holdfast/contract/internal';
import { nearMiss } from '@holdfast/contract/internal/filter';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { isDeclared } from '../../queue-settings/rules/rule-table.js';
import { InternalQueueError, MisspelledQueueError } from '../operator-error.js';

export interface NamedQueue {
  readonly queue: string;
  /** Accepts a new queue whose name resembles an existing one. */
  readonly allowNewQueue?: boolean | undefined;
}

/**
 * Checks a queue that an action is about to write to. A store creates any queue that is named, so a typo would pause or
 * fill a queue that no worker reads.
 * @throws InternalQueueError, MisspelledQueueError
 */
export async function checkQueueName(
  store: JobStore,
  { queue, allowNewQueue }: NamedQueue,
  field = 'queue',
): Promise<{ isNew: boolean }> {
  rejectInternalQueue(queue, field);
  checkText(field, queue, STORE_LIMITS.queueNameBytesMax);
  // Listing every queue is expensive, and only needed for a suggestion.
  if ((await store.queues([queue]))[0]?.name === queue) return { isNew: false };
  if (allowNewQueue === true || isDeclared(store, queue)) return { isNew: true };
  const names = (await store.queues()).map(({ name }) => name).filter((name) => !isInternalQueue(name));
  const similar = nearMiss(queue, names);
  if (similar === undefined || (await store.workers()).some(({ queues }) => queues.includes(queue)))
    return { isNew: true };
  throw new MisspelledQueueError(queue, similar, field);
}

/** Without this check, an admin could delete their own audit trail. @throws InternalQueueError */
export function rejectInternalQueue(queue: string, field: string): void {
  if (isInternalQueue(queue)) throw new InternalQueueError(queue, field);
}

export async function rejectInternalTarget(store: JobStore, { act, selection }: BulkTarget): Promise<void> {
  if (act.kind === 'transfer') rejectInternalQueue(act.queue, 'act.queue');
  if ('ids' in selection) return rejectInternalJobs(store, selection.ids);
  if (selection.filter.queue !== undefined) rejectInternalQueue(selection.filter.queue, 'selection.filter.queue');
}

export async function rejectInternalJobs(store: JobStore, ids: readonly JobId[]): Promise<void> {
  const plan = await store.plan({ ids });
  const names = plan.queues.map(({ queue }) => queue);
  const isComplete = names.length < STORE_LIMITS.planQueuesMax;
  const queues = isComplete ? names : await queuesOf(store, ids);
  for (const queue of queues) rejectInternalQueue(queue, 'ids');
}

async function queuesOf(store: JobStore, ids: readonly JobId[]): Promise<string[]> {
  const queues: string[] = [];
  for await (const { queue } of jobDetails(store, ids)) queues.push(queue);
  return queues;
}
