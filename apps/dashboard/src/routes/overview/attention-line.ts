import type { AttentionItem } from '@holdfast/contract';
import { warningPath } from '@holdfast/contract/filter';
import { layoutText } from '../../layout/layout-text.js';
import { token } from '../jobs/filter/filter-tokens.js';
import { heldGroupsHref, queueHref } from '../queue/queue-href.js';
import { SCHEDULE_WARNINGS_HREF, scheduleHref } from '../schedules/schedule-href.js';
import { overviewText } from './overview-text.js';

/** The text of an alert and the page that it links to. */
export interface AttentionLine {
  readonly tone: 'danger' | 'caution';
  readonly text: string;
  readonly href: string;
}

export function attentionLine(item: AttentionItem, nowMs: number): AttentionLine {
  return { tone: item.tone, ...('text' in item ? { text: item.text, href: warningPath(item) } : wordsOf(item, nowMs)) };
}

/** The React key of an alert. It excludes ages and counts, so the link keeps focus when those change. */
export function attentionKey(item: AttentionItem): string {
  switch (item.kind) {
    case 'newError':
      return `${item.kind} ${item.error.fingerprint}`;
    case 'failingTask':
      return `${item.kind} ${item.failure.task}`;
    case 'silentWorker':
      return `${item.kind} ${item.worker}`;
    case 'failingSchedule':
    case 'blockedSchedule':
      return JSON.stringify([item.kind, item.queue, item.key]);
    case 'failureRate':
    case 'oldBacklog':
    case 'failingJobs':
    case 'failingSteps':
    case 'longRunning':
    case 'deletedDeadJobs':
    case 'pausedGroups':
    case 'nobodyWorks':
    case 'groupsHeldByDeadJobs':
    case 'pausedQueue':
      return `${item.kind} ${item.queue}`;
    case 'storeNotOpen':
    case 'deadJobs':
    case 'droppedRequestIds':
    case 'leaseExpiries':
    case 'overdueSchedules':
    case 'skippingSchedules':
    case 'undeclaredSchedules':
    case 'crash':
    case 'slowSync':
    case 'lowDisk':
    case 'stalledCoordinator':
    case 'reopened':
      return item.kind;
  }
}

/** The items whose text comes from the server. */
type Described = Extract<AttentionItem, { text: string }>;

function wordsOf(item: Exclude<AttentionItem, Described>, nowMs: number): Omit<AttentionLine, 'tone'> {
  switch (item.kind) {
    // The store health banner already shows the details.
    case 'storeNotOpen':
      return { text: layoutText.storeHealth[item.status], href: '/storage' };
    case 'failingTask':
      return { text: overviewText.failingTask(item, nowMs), href: '/storage' };
    case 'newError': {
      const { errorClass, message, count, firstDeadAtMs, lastDeadAtMs = firstDeadAtMs, fingerprint } = item.error;
      return {
        text: overviewText.newError(errorClass, message, count, nowMs - lastDeadAtMs),
        href: `/jobs?state=dead&q=${encodeURIComponent(token('cause', fingerprint))}`,
      };
    }
    case 'deadJobs': {
      const { jobs, queues, queue } = item;
      const text = overviewText.dead(jobs, queues);
      if (queue === undefined) return { text, href: '/dead' };
      return { text: `${text} ${overviewText.deadIn(queue)}`, href: `/dead?queue=${encodeURIComponent(queue)}` };
    }
    case 'groupsHeldByDeadJobs':
      return {
        text: overviewText.heldGroups(item),
        href:
          item.groups.value === 1 ? `/jobs?job=${encodeURIComponent(item.first.jobId)}` : heldGroupsHref(item.queue),
      };
    case 'silentWorker':
      return { text: overviewText.silentWorker(item.worker, item.busy, nowMs - item.lastSeenAtMs), href: '/leases' };
    case 'nobodyWorks':
      return { text: overviewText.stalledQueue(item.queue, item.ready), href: queueHref(item.queue) };
    case 'droppedRequestIds':
      return { text: overviewText.droppedRequestIds(item.dropped), href: '/storage' };
    case 'pausedQueue':
      return { text: overviewText.pausedQueue(item.queue, item.paused, nowMs), href: queueHref(item.queue) };
    case 'overdueSchedules':
    case 'skippingSchedules':
    case 'undeclaredSchedules':
      return {
        text: overviewText.schedules(item),
        href: item.schedules.value === 1 ? scheduleHref(item.first) : SCHEDULE_WARNINGS_HREF,
      };
    case 'leaseExpiries':
      return { text: overviewText.expiries(item.expiries, nowMs - item.latestAtMs), href: '/leases' };
    case 'reopened':
      return { text: overviewText.reopened(item.times), href: '/storage' };
  }
}
