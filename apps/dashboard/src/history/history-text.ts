import { formatCount, formatNoun } from '../format/number.js';
import { formatDuration } from '../format/time.js';
import { DEFAULT_RANGE } from './time-range.js';

interface Totals {
  readonly enqueued: number;
  readonly completed: number;
  readonly failed: number;
}

export const historyText = {
  range: 'Time range',
  invalidRange: `This link has an invalid time range, so the page shows the ${DEFAULT_RANGE.name}.`,
  off: 'History is turned off for this store, so charts show only recent activity.',
  loading: 'Loading the chart',
  zoomHint: 'Drag across the chart to zoom in.',
  totals: ({ enqueued, completed, failed }: Totals) =>
    `${formatCount(enqueued)} enqueued, ${formatCount(completed)} completed, ${formatNoun(failed, 'failed attempt')}`,
  noData: 'Nothing was recorded in this time range',
  throughput: {
    title: 'Throughput',
    allQueues: 'All queues',
    note: (stepMs: number) => `Averaged over intervals of ${formatDuration(stepMs)}.`,
    series: { enqueued: 'Enqueued', completed: 'Completed', failed: 'Failed attempts' },
  },
  failedJobs: {
    label: 'Jobs that failed then:',
    dead: 'dead',
    retrying: 'waiting for a retry',
    retried: 'retried',
    retriedHint: 'Jobs that were unfinished during this period and have had more than one attempt',
  },
  incidents: {
    title: 'Incidents',
    loading: 'Loading incidents',
    note: 'Restarts, crashes, past alerts and operator actions. Select a time to zoom in on it.',
    truncated: 'Some older incidents are not shown. Zoom in to see them.',
    empty: 'No restarts, crashes, past alerts or operator actions were recorded in this time range.',
  },
} as const;
