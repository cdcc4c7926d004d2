import type { QueuePause } from '@holdfast/contract';
import { formatCount } from '../../format/number.js';
import { formatMoment } from '../../format/time.js';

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
    retryingHint: 'Waiting for another attempt. Also counted under Scheduled. Estimated above 1,000 retrying steps.',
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
  emptyTitle: 'No queues yet',
  emptyNote: 'A queue appears here when it receives its first job. To enqueue one:',
} as const;

/** Shown while there is no queue. */
export const firstJobCode = `// in a module
HoldfastModule.registerQueue({ name: 'receipts' })

// in a service
constructor(@InjectQueue('receipts') private receipts: Queue) {}

await this.receipts.enqueue('send', { orderId: 17 })`;
