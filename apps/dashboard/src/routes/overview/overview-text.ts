import { formatCount } from '../../format/number.js';

export const overviewText = {
  title: 'Overview',
  loading: 'Loading queues',
  stats: {
    ready: 'Ready',
    leased: 'Running',
    retrying: 'Retrying',
    oldest: 'Oldest waiting',
  },
  nothingWaits: 'None',
  topQueues: 'Queues with problems come first, then the busiest.',
  allQueues: (count: number) => `View all ${formatCount(count)} queues`,
  severities: { critical: 'Critical', warning: 'Warning', notice: 'Notice' },
  attention: 'Needs attention',
  quiet: 'Nothing needs attention.',
  attentionLoading: 'Checking for problems',
  attentionUnknown: 'Could not check for problems.',
  attentionNotListed: (count: number) => `${formatCount(count)} more not shown.`,
  workersUnknown:
    'Only the log’s files were checked. They do not show whether the application and its workers respond.',
  unexamined: (count: number) => `Still examining ${formatCount(count)} ${count === 1 ? 'queue' : 'queues'}.`,
  related: (count: number) => `${formatCount(count)} related`,
  began: 'began',
  ago: 'ago',
  moreAttention: (count: number) => `Show ${formatCount(count)} more`,
  noQueues: { title: 'No queues yet', note: 'Register a queue and enqueue its first job:' },
  noJobs: { title: 'No jobs yet', note: 'To enqueue the first job, follow this example with the name of your queue:' },
} as const;

/** Shown until a queue has had a job. */
export const firstJobCode = `// in a module
HoldfastModule.registerQueue({ name: 'receipts' })

// in a service
constructor(@InjectQueue('receipts') private receipts: Queue) {}

await this.receipts.enqueue('send', { orderId: 17 })`;
