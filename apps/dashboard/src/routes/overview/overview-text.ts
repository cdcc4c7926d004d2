import type { AttentionFact, DroppedRequestIds, QueuePause, SchedulesAttention } from '@holdfast/contract';
import { formatCount, formatNoun, formatTotal } from '../../format/number.js';
import { formatAge, formatMoment } from '../../format/time.js';

const SCHEDULE_PROBLEMS: Readonly<Record<SchedulesAttention['kind'], string>> = {
  overdueSchedules: 'overdue',
  skippingSchedules: 'skipping ticks, because an earlier job has not ended',
  undeclaredSchedules: 'not declared by any running process',
};

export const overviewText = {
  title: 'Overview',
  loading: 'Loading queues',
  stats: {
    ready: 'Ready',
    leased: 'Running',
    retrying: 'Retrying',
    dead: 'Dead',
    oldest: 'Oldest waiting',
  },
  nothingWaits: 'None',
  queues: 'Queues',
  columns: {
    queue: 'Queue',
    ready: 'Ready',
    leased: 'Running',
    scheduled: 'Scheduled',
    retrying: 'Retrying',
    retryingHint: 'Waiting for another attempt. Also counted under Scheduled.',
    dead: 'Dead',
    completed: 'Completed',
    completedHint: 'Jobs completed in the selected time range',
    oldest: 'Oldest',
    rates: { enqueued: 'In', completed: 'out', failed: 'failed', unit: '/s' },
    ratesHint: 'Jobs enqueued, jobs completed and failed attempts per second, over the last minute',
    throughput: 'Throughput',
    actions: 'Actions',
  },
  attention: 'Needs attention',
  quiet: 'Nothing needs attention.',
  attentionLoading: 'Loading alerts',
  attentionUnknown: 'Could not check for problems.',
  attentionNotListed: (count: number) => `${formatCount(count)} more not shown.`,
  dead: (count: number, queues: number) =>
    `${formatNoun(count, 'dead job')}${queues > 1 ? ` in ${queues} queues` : ''}`,
  deadIn: (queue: string) => `in ${queue}`,
  heldGroups: ({ queue, groups, first }: Extract<AttentionFact, { kind: 'groupsHeldByDeadJobs' }>) =>
    groups.value === 1
      ? `A dead job holds the group ${first.group} in ${queue}, with ${formatNoun(first.waiting, 'job')} waiting. Retry or delete it.`
      : `Dead jobs hold ${formatTotal(groups)} groups in ${queue}. Retry or delete them.`,
  expiries: (count: number, agoMs: number) =>
    `${formatNoun(count, 'lease')} expired in the last hour, the latest ${formatAge(agoMs)} ago`,
  newError: (errorClass: string, message: string, count: number, agoMs: number) =>
    `${formatNoun(count, 'job')} died, the last ${formatAge(agoMs)} ago: ${errorClass}${message === '' ? '' : `: ${message}`}`,
  failingTask: ({ failure, processes }: Extract<AttentionFact, { kind: 'failingTask' }>, nowMs: number) => {
    const where = processes.length === 1 ? `process ${processes[0]}` : `${formatCount(processes.length)} processes`;
    const age = formatAge(nowMs - failure.sinceMs);
    return `Background task “${failure.task}” has been failing for ${age} in ${where}: ${failure.message}`;
  },
  silentWorker: (worker: string, busy: number, ms: number) =>
    `Worker ${worker} holds ${formatNoun(busy, 'job')} but has not been seen for ${formatAge(ms)}`,
  moreAttention: (count: number) => `Show ${formatCount(count)} more`,
  drain: (queue: string) => `Drain ${queue}: cancel all waiting jobs`,
  nothingToDrain: 'This queue has no waiting jobs.',
  paused: 'paused',
  pausedBy: (pause: QueuePause, nowMs: number) =>
    [
      `Paused by ${pause.actor} since ${formatMoment(pause.sinceMs, nowMs)}`,
      pause.untilMs === undefined ? 'until resumed' : `until ${formatMoment(pause.untilMs, nowMs)}`,
      ...(pause.reason === undefined ? [] : [pause.reason]),
    ].join(' · '),
  pausedQueue: (queue: string, pause: QueuePause, nowMs: number) =>
    [
      `${queue} was paused by ${pause.actor}`,
      ...(pause.untilMs === undefined ? [] : [` until ${formatMoment(pause.untilMs, nowMs)}`]),
      ...(pause.reason === undefined ? [] : [`: ${pause.reason}`]),
    ].join(''),
  stalledQueue: (queue: string, ready: number) =>
    `${formatNoun(ready, 'ready job')} in ${queue}, but none running. Check its workers.`,
  droppedRequestIds: ({ total, latestAgeMs, bounds }: DroppedRequestIds) =>
    `${formatNoun(total, 'request id')} dropped early, the latest after ${formatAge(latestAgeMs)}. ` +
    `Raise retention.requestIds.count above ${formatCount(bounds.count)}.`,
  schedules: ({ kind, schedules, first }: SchedulesAttention) =>
    schedules.value === 1
      ? `The schedule ${first.key} in ${first.queue} is ${SCHEDULE_PROBLEMS[kind]}`
      : `${formatCount(schedules.value)}${schedules.relation === 'exact' ? '' : ' or more'} schedules are ${SCHEDULE_PROBLEMS[kind]}`,
  reopened: (times: number) =>
    `The store failed and was reopened ${times === 1 ? 'once' : `${times} times`} since startup`,
  emptyTitle: 'No queues yet',
  emptyNote: 'A queue appears here when it receives its first job. To enqueue one:',
} as const;

/** Shown while there is no queue. */
export const firstJobCode = `// in a module
HoldfastModule.registerQueue({ name: 'receipts' })

// in a service
constructor(@InjectQueue('receipts') private receipts: Queue) {}

await this.receipts.enqueue('send', { orderId: 17 })`;
