import type { Alert, AttentionItem } from '@holdfast/contract';
import { warningPath } from '@holdfast/contract/filter';
import { counted, duration, firstFew } from './phrases.js';
import type { Evidence } from './recovery.js';

export interface DescribedAlert extends Pick<Alert, 'key' | 'text' | 'queue'> {
  readonly path: string;
  readonly evidence: Evidence;
  /** The number of dead jobs, if the alert is about those. */
  readonly count?: number;
}

/** The alert that a warning raises, if any. Its key stays the same for as long as the condition lasts. */
export function alertOf(item: AttentionItem, nowMs: number): DescribedAlert | undefined {
  const text = textOf(item, nowMs);
  if (text === undefined) return undefined;
  const queue = 'queue' in item ? item.queue : undefined;
  const key = [item.kind, queue, subjectOf(item)].filter((part) => part !== undefined).join(':');
  const alert = { key, text, path: warningPath(item), evidence: { jobId: 'jobId' in item ? item.jobId : undefined } };
  if (item.kind !== 'newError') return { ...alert, ...(queue !== undefined && { queue }) };
  const { fingerprint, count, queues = [] } = item.error;
  return { ...alert, evidence: { fingerprint }, count, ...(queues.length === 1 && { queue: queues[0]!.queue }) };
}

function subjectOf(item: AttentionItem): string | undefined {
  if (item.kind === 'newError') return item.error.fingerprint;
  if (item.kind === 'failingTask') return item.failure.task;
  if (item.kind === 'silentWorker') return item.worker;
  return 'key' in item ? item.key : undefined;
}

function textOf(item: AttentionItem, nowMs: number): string | undefined {
  switch (item.kind) {
    case 'newError': {
      const { count, names = [], queues = [], errorClass, message } = item.error;
      const place = `(${firstFew(names.map(({ name }) => name))}) in ${firstFew(queues.map(({ queue }) => queue))}`;
      return `${counted(count, 'job')} ${place} died of ${errorClass}: ${message}`;
    }
    case 'nobodyWorks':
      return `No worker has run the ${counted(item.ready, 'ready job')} of ${item.queue} for ${duration(nowMs - item.oldestReadyAtMs)}.`;
    case 'failingTask':
      return `Background task "${item.failure.task}" keeps failing: ${item.failure.message}`;
    case 'silentWorker':
      return `The worker ${item.worker} holds ${counted(item.busy, 'job')}, but does not respond.`;
    case 'groupsHeldByDeadJobs':
      return `Dead jobs hold ${counted(item.groups.value, 'ordered group')} in ${item.queue}. Retry or delete them.`;
    case 'overdueSchedules':
      return `Overdue: ${counted(item.schedules.value, 'schedule')}, including ${item.first.key} in ${item.first.queue}.`;
    case 'leaseExpiries':
      return `${counted(item.expiries, 'lease')} expired in the last hour.`;
    case 'droppedRequestIds':
      return 'Request ids are dropped early, so a repeated enqueue can run twice. Raise retention.requestIds.count.';
    case 'pausedQueue':
      return item.forgotten && `${item.queue} has been paused for ${duration(nowMs - item.paused.sinceMs)}.`;
    case 'pausedGroups':
      return item.forgotten && item.text;
    // The monitor reports the state of the store itself. The others can last for weeks without needing anyone.
    case 'storeNotOpen':
    case 'reopened':
    case 'deadJobs':
    case 'skippingSchedules':
    case 'undeclaredSchedules':
      return undefined;
    default:
      return item.text;
  }
}
