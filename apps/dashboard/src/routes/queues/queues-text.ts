import type { AttentionItem, QueuePause } from '@holdfast/contract';
import { formatMoment } from '../../format/time.js';

const PROBLEMS: Partial<Record<AttentionItem['kind'], string>> = {
  failureRate: 'failing',
  failingSteps: 'failing',
  failingJobs: 'failing',
  nobodyWorks: 'stalled',
  longRunning: 'hung job',
  oldBacklog: 'behind',
  groupsHeldByDeadJobs: 'blocked',
  snoozingJobs: 'snoozing',
  newError: 'jobs died',
  deletedDeadJobs: 'jobs died',
  failingSchedule: 'jobs died',
  blockedSchedule: 'blocked',
  pausedQueue: 'paused',
  pausedGroups: 'paused group',
};

export const queuesText = {
  title: 'Queues',
  loading: 'Loading queues',
  search: 'Filter by name',
  empty: 'No queues yet',
  noMatch: 'No queue has that text in its name',
  problem: (kind: AttentionItem['kind']) => PROBLEMS[kind] ?? 'problem',
  columns: {
    name: 'Queue',
    status: 'Status',
    ready: 'Ready',
    leased: 'Running',
    scheduled: 'Scheduled',
    retrying: 'Retrying',
    retryingHint: 'Waiting for another attempt. Also counted under Scheduled. Estimated above 1,000 retrying steps.',
    dead: 'Dead',
    completed: 'Completed',
    completedHint: 'Jobs completed in the selected time range. The history covers up to 200 queues.',
    oldest: 'Oldest',
    rates: { enqueued: 'In', completed: 'out', failed: 'failed', unit: '/s' },
    ratesHint: 'Jobs enqueued, jobs completed and failed attempts per second, over the last minute',
    throughput: 'Throughput',
    actions: 'Actions',
  },
  drain: (queue: string) => `Drain ${queue}: cancel all waiting jobs`,
  nothingToDrain: 'This queue has no waiting jobs.',
  paused: 'paused',
  pausedBy: (pause: QueuePause, nowMs: number) =>
    [
      `Paused by ${pause.actor} since ${formatMoment(pause.sinceMs, nowMs)}`,
      pause.untilMs === undefined ? 'until resumed' : `until ${formatMoment(pause.untilMs, nowMs)}`,
      ...(pause.reason === undefined ? [] : [pause.reason]),
    ].join(' · '),
} as const;
