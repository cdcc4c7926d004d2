import type { AttentionItem, QueuePause } from '@holdfast/contract';
import { formatMoment } from '../../format/time.js';

const PROBLEMS: Partial<Record<AttentionItem['kind'], string>> = {
  failureRate: 'Failing',
  failingSteps: 'Failing',
  failingJobs: 'Failing',
  nobodyWorks: 'Stalled',
  longRunning: 'Hung job',
  oldBacklog: 'Behind',
  groupsHeldByDeadJobs: 'Blocked',
  snoozingJobs: 'Snoozing',
  newError: 'Jobs died',
  deletedDeadJobs: 'Jobs died',
  deadJobLimit: 'Jobs died',
  failingSchedule: 'Jobs died',
  blockedSchedule: 'Blocked',
  pausedQueue: 'Paused',
  pausedGroups: 'Paused group',
};

export const queuesText = {
  title: 'Queues',
  loading: 'Loading queues',
  search: 'Filter by name',
  empty: 'No queues yet',
  noMatch: 'No queue has that text in its name',
  problem: (kind: AttentionItem['kind']) => PROBLEMS[kind] ?? 'Problem',
  columns: {
    name: 'Queue',
    status: 'Status',
    ready: 'Ready',
    leased: 'Running',
    upcoming: 'Scheduled',
    upcomingHint: 'Waiting for their start time, a message or other jobs. Retrying jobs are counted separately.',
    retrying: 'Retrying',
    retryingHint: 'Waiting for another attempt. Estimated above 1,000 retrying steps.',
    dead: 'Dead',
    completed: 'Completed',
    completedHint: 'Jobs completed in the selected time range. The history covers up to 200 queues.',
    oldest: 'Oldest',
    rates: { enqueued: 'In', completed: 'out', failed: 'failed', unit: '/s' },
    ratesHint: 'Jobs enqueued, jobs completed and failed attempts per second, over the last minute',
    throughput: 'Throughput',
    actions: 'Actions',
  },
  moreActions: (queue: string) => `More actions for ${queue}`,
  noWaitingJobs: 'This queue has no waiting jobs.',
  unchecked: 'Not checked',
  uncheckedHint: 'The check for problems has failed, or has not reached this queue yet.',
  paused: 'Paused',
  pausedBy: (pause: QueuePause, nowMs: number) =>
    [
      `Paused by ${pause.actor} since ${formatMoment(pause.sinceMs, nowMs)}`,
      pause.untilMs === undefined ? 'until resumed' : `until ${formatMoment(pause.untilMs, nowMs)}`,
      ...(pause.reason === undefined ? [] : [pause.reason]),
    ].join(' · '),
} as const;
