import type { ActivityEntry, Alert, HistoryEvent } from '@holdfast/contract';

/** What a chart measures: the flow of jobs, the speed of the disk or database, or lost leases. */
export type ChartTopic = 'jobs' | 'storage' | 'leases';

/** The alerts that are not just about the flow of jobs. */
const ALERT_TOPICS: Partial<Record<Alert['kind'], readonly ChartTopic[]>> = {
  storeNotOpen: ['jobs', 'storage', 'leases'],
  slowSync: ['storage'],
  lowDisk: ['storage'],
  crash: ['leases'],
  silentWorker: ['leases'],
  leaseExpiries: ['leases'],
  failingTask: [],
  droppedRequestIds: [],
  deadJobLimit: [],
};
const ACTIONS_ON_ALERTS: readonly string[] = ['silenceAlert', 'unsilenceAlert', 'testAlert'];

/** Whether an event can explain what a chart shows. @param queue Default: the chart covers all queues. */
export function concernsChart(event: HistoryEvent, topic: ChartTopic, queue?: string): boolean {
  switch (event.kind) {
    case 'takeover':
      return true;
    case 'crashed':
      // A crash affects the storage only if it left no process running.
      return topic !== 'storage' || event.downMs !== undefined;
    case 'started':
    case 'stopped':
      return topic !== 'storage';
    case 'diskFull':
      return topic !== 'leases';
    case 'leaseExpired':
    case 'leaseInterrupted':
      return false;
    case 'alert': {
      const { kind, queue: alertQueue } = event.alert;
      const isInScope = queue === undefined || alertQueue === queue || kind === 'storeNotOpen';
      return isInScope && (ALERT_TOPICS[kind] ?? ['jobs']).includes(topic);
    }
    case 'action':
      return topic === 'jobs' && affectsJobs(event.action, queue);
  }
}

/** An action on single jobs, a flow or a limiter does not record its queues, so no queue's chart marks it. */
function affectsJobs({ act, target }: ActivityEntry, queue: string | undefined): boolean {
  if (ACTIONS_ON_ALERTS.includes(act)) return false;
  if (queue === undefined || target.queue === queue || target.toQueue === queue) return true;
  return target.filter !== undefined && (target.queue ?? target.filter.queue ?? queue) === queue;
}
