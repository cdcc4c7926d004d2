import type { HistoryResponse, LeaseExpiry } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { formatDuration } from '../../format/time.js';

export const leasesText = {
  title: 'Leases',
  note: (count: number) => `${formatCount(count)} active`,
  loading: 'Loading leases',
  columns: {
    ends: 'Ends in',
    job: 'Job',
    queue: 'Queue',
    worker: 'Worker',
    attempt: 'Attempt',
    elapsed: 'Elapsed',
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
  expiries: 'Lease expiries',
  expiriesNote: 'A lease expires when its worker does not renew it in time, or its process crashes.',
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
  workerColumns: { process: 'Process', status: 'Status', queues: 'Queues', busy: 'Busy', seen: 'Last seen' },
  status: { running: 'Running', stopped: 'Stopped', unresponsive: 'Unresponsive', crashed: 'Crashed' },
  paused: 'Paused',
  somePaused: (count: number) => `${formatCount(count)} paused`,
  workerCount: (count: number) => formatNoun(count, 'worker'),
  moreWorkers: (count: number) => `${formatCount(count)} more. The page of a queue lists its own.`,
  slots: (busy: string, all: string) => `${busy} of ${all}`,
  waiting: 'waiting for jobs',
  live: 'Active leases',
  chart: {
    title: 'Expiries over time',
    note: (stepMs: number) => `In intervals of ${formatDuration(stepMs)}.`,
    series: 'Expired',
    interrupted: 'Ended by a crash',
    total: ({ leaseExpiries, interruptedLeases }: HistoryResponse['totals']) =>
      `${formatNoun(leaseExpiries, 'lease')} expired${interruptedLeases ? `, and ${formatCount(interruptedLeases)} ended by a crash` : ''}`,
  },
  causes: 'What expired, and why',
  causesNote: (count: number) => `Based on the ${formatNoun(count, 'lost lease')} listed below.`,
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
  noExpiries: 'No lease expiries were recorded in this time range',
  ago: 'ago',
} as const;

function lost(expiries: readonly LeaseExpiry[]): string {
  const where = queueList(expiries.map(({ queue }) => queue));
  const dead = expiries.filter((expiry) => expiry.then === 'dead').length;
  return `lost ${formatNoun(expiries.length, 'lease')} in ${where}.${dead > 0 ? ` ${formatNoun(dead, 'job')} died of it.` : ''}`;
}

function queueList(names: readonly string[]): string {
  const queues = [...new Set(names)].sort();
  return queues.length > 3 ? formatNoun(queues.length, 'queue') : queues.join(', ');
}
