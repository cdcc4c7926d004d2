import type { QueueStatisticsResponse, QueueSummary, QueueTimings, RecentError } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { formatDuration, formatMoment } from '../../format/time.js';

export const queueText = {
  steps: {
    title: 'Jobs by step',
    note: 'The unfinished jobs that are in a step.',
    partialNote: (sampled: number | undefined) =>
      sampled === undefined
        ? 'Only the steps with the most jobs are listed.'
        : `A sample of ${formatCount(sampled)} unfinished jobs that favours the newest. Select a step to search all jobs.`,
    step: 'Step',
    figures: ['Jobs', 'Failing', 'Oldest'],
  },
  title: 'Queue',
  loading: 'Loading the queue',
  loadingStatistics: 'Loading statistics',
  notFound: 'Queue not found',
  notFoundNote: (queue: string) =>
    queue === '' ? 'This link does not name a queue.' : `There is no queue named "${queue}". Names are case-sensitive.`,
  allQueues: 'View all queues',
  viewJobs: 'View jobs',
  pause: 'Pause',
  resume: 'Resume',
  drain: 'Drain',
  paused: 'This queue is paused. No jobs will start.',
  stats: {
    ready: 'Ready',
    running: 'Running',
    scheduled: 'Scheduled',
    dead: 'Dead',
    completed: 'Completed',
    oldest: 'oldest waiting',
    retrying: (count: number) => `${formatCount(count)} retrying`,
    retained: 'still retained',
  },
  showMore: (count: number) => `Show ${formatCount(count)} more`,
  noData: '–',
  backlog: {
    title: 'Backlog',
    note: 'Jobs in the queue, by state.',
    summary: (rangeName: string, ready: number) => `Backlog, ${rangeName}: at most ${formatNoun(ready, 'ready job')}.`,
  },
  latency: {
    title: 'Latency',
    note: 'The wait from enqueue to first attempt, and the run time of all attempts.',
    waitP95: 'Wait p95',
    runP50: 'Run p50',
    runP99: 'Run p99',
  },
  timings: {
    title: 'Wait and run time',
    basis: (attempts: number) =>
      attempts === 0
        ? 'No finished attempts were recorded in this time range.'
        : `Based on the ${formatNoun(attempts, 'attempt')} that finished in this time range, successful or not.`,
    sampleBasis: (jobs: number, { fromMs, toMs }: QueueTimings, nowMs: number) =>
      `Based on the ${newest(jobs, 'completed job')}, finished from ${formatMoment(fromMs, nowMs)} to ${formatMoment(toMs, nowMs)}.`,
    definition: 'Wait time runs from when a job is enqueued until its first attempt starts, including any delay.',
    sampleDefinition:
      'Wait time runs from when a job is ready until a worker starts it, so it excludes delays and backoff.',
    columns: { measure: 'Time', p50Ms: 'p50', p95Ms: 'p95', p99Ms: 'p99', maxMs: 'Max' },
    rows: { wait: 'Wait', run: 'Run' },
    /** Attempts are timed in whole milliseconds, so 0 means "less than one". */
    duration: (ms: number) => (ms < 1 ? '<1 ms' : formatDuration(ms)),
    empty: 'No completed jobs are retained, so there is nothing to measure.',
  },
  names: {
    title: 'Job names',
    basis: ({ sample }: QueueStatisticsResponse) =>
      `Attempts in this time range, and each name's share of the ${newest(sample.newest, 'job')}.`,
    sampleBasis: ({ sample }: QueueStatisticsResponse) =>
      `Share of the ${newest(sample.newest, 'job')} in any state.${sample.completed === 0 ? '' : ` Run times of the ${newest(sample.completed, 'completed job')}.`}`,
    columns: { name: 'Name', share: 'Share', completed: 'Completed', failed: 'Failed', p50: 'Run p50', p95: 'Run p95' },
    share: (jobs: number, sampled: number) => `${formatCount(jobs)} of ${formatCount(sampled)}`,
    others: 'Other names',
    empty: 'This queue has no jobs.',
  },
  errors: {
    title: 'Recent errors',
    basis: errorBasis,
    jobs: ({ dead, retrying }: RecentError) =>
      [dead > 0 && `${formatCount(dead)} dead`, retrying > 0 && `${formatCount(retrying)} retrying`]
        .filter(Boolean)
        .join(', '),
    ago: 'ago',
    empty: 'No jobs are dead or waiting for a retry.',
    notSampled: 'The sample contains no failed jobs. Use the counts above to list them.',
  },
  workers: {
    title: 'Workers',
    basis: 'Workers that recently asked this queue for jobs. Their load includes any other queues they serve.',
    loading: 'Loading workers',
    empty: 'No worker has asked this queue for jobs recently.',
    disabledReason: 'This store does not report its workers.',
  },
} as const;

function newest(count: number, noun: string): string {
  return count === 1 ? `newest ${noun}` : `newest ${formatNoun(count, noun)}`;
}

/** The totals are fresher than the sample, so they are mentioned only when the sample is smaller. */
function errorBasis({ sample }: QueueStatisticsResponse, { counts, retrying }: QueueSummary): string {
  const part = (sampled: number, total: number, noun: string) =>
    sampled < total ? `the newest ${formatCount(sampled)} of ${formatNoun(total, noun)}` : formatNoun(sampled, noun);
  return `Based on the last error of ${part(sample.dead, counts.dead, 'dead job')} and ${part(sample.retrying, retrying, 'retrying job')}.`;
}
