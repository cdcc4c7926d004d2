import type { HistoryResponse } from '@holdfast/contract';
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
  expiriesNote:
    'A lease expires when its worker does not renew it in time, or its process crashes. The job is then retried or becomes a dead letter.',
  expiryColumns: {
    when: 'When',
    job: 'Job',
    queue: 'Queue',
    worker: 'Worker',
    attempt: 'Attempt',
    late: 'Cause',
    next: 'Outcome',
  },
  workers: 'Workers',
  workersNote: 'Recently active workers.',
  workersLoading: 'Loading workers',
  noWorkers: 'No recently active workers',
  noWorkersNote: (ready: number) =>
    ready === 0
      ? 'A worker appears here once it polls for jobs.'
      : `${formatNoun(ready, 'job')} could start. Check that a worker is running for each queue.`,
  workerColumns: { worker: 'Worker', queues: 'Queues', busy: 'Busy', seen: 'Last seen' },
  slots: (busy: string, all: string) => `${busy} of ${all}`,
  waiting: 'waiting for jobs',
  quiet: 'quiet',
  silent: 'unresponsive',
  live: 'Active leases',
  chart: {
    title: 'Expiries over time',
    note: (stepMs: number) => `In intervals of ${formatDuration(stepMs)}.`,
    series: 'Expired',
    interrupted: 'Ended by a crash',
    total: ({ leaseExpiries, interruptedLeases }: HistoryResponse['totals']) =>
      `${formatNoun(leaseExpiries, 'lease')} expired${interruptedLeases ? `, and ${formatCount(interruptedLeases)} ended by a crash` : ''}`,
  },
  by: 'Expiries by worker',
  byNote: (count: number) => `Based on the ${formatNoun(count, 'expired lease')} listed below.`,
  byColumns: { worker: 'Worker', queue: 'Queue', count: 'Expired' },
  late: (duration: string) => `${duration} late`,
  crashed: 'crash',
  next: { scheduled: 'retrying', dead: 'dead' },
  noExpiries: 'No lease expiries were recorded in this time range',
  ago: 'ago',
} as const;
