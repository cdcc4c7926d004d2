import type { HistoryResponse, LeaseExpiry } from '@holdfast/contract';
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
  stalledTitle: 'Jobs are ready, but none are running',
  stalledNote: (ready: number) =>
    `${formatNoun(ready, 'job')} could start. Check that a worker is running for each queue.`,
  expiries: 'Lost leases',
  expiriesNote:
    'A worker holds a lease on each job that it runs. The lease is lost if the worker crashes or stops renewing it.',
  expiryColumns: {
    when: 'When',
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
  noWorkersNote: (ready: number) =>
    ready === 0
      ? 'A worker appears here once it polls for jobs.'
      : `${formatNoun(ready, 'job')} could start. Check that a worker is running for each queue.`,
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

function lost(expiries: readonly LeaseExpiry[]): string {
  const where = queueList(expiries.map(({ queue }) => queue));
  const dead = expiries.filter((expiry) => expiry.then === 'dead').length;
  return `lost ${formatNoun(expiries.length, 'lease')} in ${where}.${dead > 0 ? ` ${formatNoun(dead, 'job')} died as a result.` : ''}`;
}

function queueList(names: readonly string[]): string {
  const queues = [...new Set(names)].sort();
  return queues.length > 3 ? formatNoun(queues.length, 'queue') : queues.join(', ');
}
