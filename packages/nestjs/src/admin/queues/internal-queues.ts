import type { BulkTarget, JobId, JobStore } from '@holdfast/contract';
import { isInternalQueue, STORE_LIMITS } from '@holdfast/contract/rules';
import { ApiError } from '../http/api-error.js';

/**
 * Rejects actions on internal queues, or an admin could delete their own audit trail. A submitted plan is checked
 * again, because it can be forged.
 * @throws ApiError
 */
export async function rejectInternalTarget(store: JobStore, { act, selection }: BulkTarget): Promise<void> {
  if (act.kind === 'transfer') rejectInternalQueue(act.queue, 'act.queue');
  if ('ids' in selection) return rejectInternalJobs(store, selection.ids);
  if (selection.filter.queue !== undefined) rejectInternalQueue(selection.filter.queue, 'selection.filter.queue');
}

export function rejectInternalQueue(queue: string, field: string): void {
  if (isInternalQueue(queue)) throw internalQueueError(field);
}

export async function rejectInternalJobs(store: JobStore, ids: readonly JobId[]): Promise<void> {
  const plan = await store.plan?.({ ids });
  const names = plan?.queues.map(({ queue }) => queue);
  const isComplete = names !== undefined && names.length < STORE_LIMITS.planQueuesMax;
  const queues = isComplete ? names : await queuesOf(store, ids);
  if (queues.some(isInternalQueue)) throw internalQueueError('ids');
}

async function queuesOf(store: JobStore, ids: readonly JobId[]): Promise<string[]> {
  const jobs = await Promise.all(ids.map((id) => store.job(id)));
  return jobs.flatMap((job) => (job === undefined ? [] : [job.queue]));
}

function internalQueueError(field: string): ApiError {
  const detail = `${field} refers to an internal Holdfast queue, which cannot be modified. Nothing was changed.`;
  return new ApiError(403, 'OWN_QUEUE', detail, field);
}
