import type { HistoryResponse, IdleQueue, LimitScope, LostLease } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';

export const leasesText = {
  title: 'Leases',
  note: (count: number) => `${formatCount(count)} active`,
  loading: 'Loading leases',
  columns: {
    ends: 'Expires in',
    job: 'Job',
    queue: 'Queue',
    worker: 'Worker',
    attempt: 'Attempt',
    elapsed: 'Running for',
    extensions: 'Renewals',
  },
  endUnknown: 'unknown',
  overdue: (text: string) => `${text} overdue`,
  extended: (times: number) => (times === 0 ? '–' : formatCount(times)),
  emptyTitle: 'No jobs are running',
  emptyNote: 'A lease appears here while a worker runs a job.',
  firstLeases: (shown: number, total: number) =>
    `The ${formatCount(shown)} of ${formatCount(total)} that expire first.`,
  idle: {
    title: 'Jobs are ready, but none are running',
    ready: (count: number, queue: string) => `${formatNoun(count, 'ready job')} in ${queue}`,
    hold: describeHold,
    noHolds: 'No pause or limit holds this queue.',
    example: 'Show a job',
    more: (count: number) => `Ready jobs also wait in ${formatNoun(count, 'other queue')}.`,
  },
  expiries: 'Lost leases',
  expiriesNote:
    'A worker holds a lease on each job that it runs. The lease is lost if the worker crashes or stops renewing it.',
  expiryColumns: {
    when: 'Last seen',
    job: 'Job',
    queue: 'Queue',
    worker: 'Worker',
    attempt: 'Attempt',
    cause: 'Cause',
    next: 'Job became',
  },
  workers: 'Workers',
  workersNote: 'Recently active workers, by process.',
  workersLoading: 'Loading workers',
  noWorkers: 'No recently active workers',
  noWorkersNote: 'A worker appears here once it polls for jobs.',
  workerColumns: { process: 'Process', status: 'Status', queues: 'Queues', busy: 'Busy slots', seen: 'Last seen' },
  status: { running: 'Running', stopped: 'Stopped', unresponsive: 'Unresponsive', crashed: 'Crashed' },
  paused: 'Paused',
  somePaused: (count: number) => `${formatCount(count)} paused`,
  workerCount: (count: number) => formatNoun(count, 'worker'),
  moreWorkers: (count: number) => `${formatCount(count)} more. A queue's page lists its workers.`,
  slots: (busy: string, all: string) => `${busy} of ${all}`,
  waiting: 'waiting for jobs',
  live: 'Active leases',
  chart: {
    title: 'Lost leases over time',
    note: (stepMs: number) => `In intervals of ${formatDuration(stepMs)}.`,
    series: 'Expired',
    interrupted: 'Ended by a crash',
    total: lostTotal,
    none: 'none',
  },
  cause: {
    processEnded: {
      label: 'Crashed',
      advice:
        'The process vanished without shutting down. Check its log for a kill signal, a lack of memory or a long freeze.',
    },
    notRenewed: {
      label: 'Not renewed',
      advice: 'The process froze or lost its connection. If it crashed, that is usually confirmed within a minute.',
    },
  },
  lost,
  moreExpiries: 'Only the latest are listed, so more may have been lost.',
  lastSeen: 'Last seen',
  noticed: (delayMs: number) => `Noticed ${formatDuration(delayMs)} later`,
  queueList,
  next: { scheduled: 'retrying', dead: 'dead' },
  noExpiries: 'No leases were lost in this time range',
  ago: 'ago',
} as const;

/** `undefined` if none was lost. */
function lostTotal({ leaseExpiries, interruptedLeases = 0 }: HistoryResponse['totals']): string | undefined {
  const parts = [
    leaseExpiries > 0 && `${formatNoun(leaseExpiries, 'lease')} expired`,
    interruptedLeases > 0 && `${formatNoun(interruptedLeases, 'lease')} ended by a crash`,
  ];
  return parts.filter(Boolean).join(', ') || undefined;
}

function lost(expiries: readonly LostLease[], isPartial: boolean): string {
  const where = queueList(expiries.map(({ queue }) => queue));
  const dead = expiries.filter((expiry) => expiry.then === 'dead').length;
  return `lost ${isPartial ? 'at least ' : ''}${formatNoun(expiries.length, 'lease')} in ${where}.${dead > 0 ? ` ${formatNoun(dead, 'job')} died as a result.` : ''}`;
}

function describeHold({ name, reason }: IdleQueue['holds'][number]): string {
  switch (reason.kind) {
    case 'queuePaused':
      return `The queue was paused by ${reason.actor}.`;
    case 'groupPaused':
      return `The ${scopeName(reason.scope)} was paused by ${reason.actor}.`;
    case 'rateLimited':
      return `A rate limit holds the ${scopeName(reason.scope)}.`;
    case 'concurrencyFull':
      return `A concurrency limit holds the ${scopeName(reason.scope)}.`;
    case 'behindInGroup':
      return `The ordered ${scopeName(reason.scope)} waits for ${reason.jobState === 'dead' ? 'a dead' : 'an earlier'} job.`;
    case 'noHandler':
      if (reason.pausedWorkers) return 'The workers of this queue are paused.';
      return reason.queueWorkers > 0
        ? `No worker handles jobs named ${name}.`
        : 'No worker is polling this queue. Check that one is running.';
    case 'workersPaused':
      return `The workers that handle ${name} are paused.`;
    case 'storeDown':
      return 'The store is unavailable.';
    default:
      return `The workers that handle ${name} are busy.`;
  }
}

function scopeName(scope: LimitScope): string {
  if (scope.kind === 'limiter') return `jobs of limiter ${scope.limiter}`;
  return scope.kind === 'group' ? `group ${scope.group}` : 'queue';
}

function queueList(names: readonly string[]): string {
  const queues = [...new Set(names)].sort();
  return queues.length > 3 ? formatNoun(queues.length, 'queue') : queues.join(', ');
}
