import type { DurationPercentiles, QueueStatisticsResponse, QueueTimings, WorkerProcess } from '@holdfast/contract';
import { formatCount, formatNoun } from '../../format/number.js';
import { formatDuration, formatMoment } from '../../format/time.js';

/** Attempts are timed in whole milliseconds, so 0 means "less than one". */
const duration = (ms: number) => (ms < 1 ? '<1 ms' : formatDuration(ms));

export const queueText = {
  steps: {
    title: 'Jobs by step',
    summary: (steps: readonly { readonly name: string; readonly jobs: number }[]) =>
      steps
        .slice(0, 3)
        .map(({ name, jobs }) => `${formatCount(jobs)} in ${name}`)
        .join(', '),
    note: 'The steps that have unfinished jobs. A job counts at each of its parallel steps that is being retried.',
    partialNote: (sampled: number | undefined) =>
      sampled === undefined
        ? 'Only the steps with the most jobs are listed.'
        : `A sample of ${formatCount(sampled)} unfinished jobs that favours the newest. Select a step to search all jobs.`,
    step: 'Step',
    figures: ['Unfinished', 'Failing', 'Oldest', 'Dead'],
  },
  title: 'Queue',
  loading: 'Loading the queue',
  loadingStatistics: 'Loading statistics',
  notFound: 'Queue not found',
  notFoundNote: (queue: string) =>
    queue === '' ? 'This link does not name a queue.' : `There is no queue named "${queue}". Names are case-sensitive.`,
  allQueues: 'View all queues',
  pause: 'Pause',
  resume: 'Resume',
  more: 'More',
  sectionItems: { groups: 'Pause or limit a group', limits: 'Change limits' },
  paused: 'This queue is paused. No jobs will start.',
  stats: {
    ready: 'Ready',
    running: 'Running',
    scheduled: 'Scheduled',
    dead: 'Dead',
    completed: 'Completed',
    oldest: 'oldest waiting',
    retrying: 'Retrying',
    retained: 'still retained',
    retainedJobs: (count: number) => `${formatCount(count)} retained`,
    evicted: (count: number) => `${formatCount(count)} deleted at the limit`,
  },
  errorImpact: (count: number, state: 'retrying' | 'dead', isPartial: boolean) =>
    `${isPartial ? 'At least ' : ''}${formatNoun(count, `${state} job`)}`,
  jobs: {
    title: 'Recent jobs',
    loading: 'Loading jobs',
    all: 'All jobs',
    slowest: 'Slowest jobs',
    empty: 'This queue has no jobs',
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
    withBacklog: 'Latency and backlog',
    note: 'The wait from enqueue to first attempt, including any delay, and the run time of all attempts.',
    waitP95: 'Wait p95',
    runP50: 'Run p50',
    runP99: 'Run p99',
  },
  timings: {
    summary: ({ wait, run }: Partial<Pick<QueueTimings, 'wait' | 'run'>> = {}) =>
      wait && run && `Median wait ${duration(wait.p50Ms)}, median run ${duration(run.p50Ms)}`,
    percentiles: (measure: string, { p50Ms, p95Ms, p99Ms, maxMs }: DurationPercentiles) =>
      `${measure}: p50 ${duration(p50Ms)} · p95 ${duration(p95Ms)} · p99 ${duration(p99Ms)} · max ${duration(maxMs)}`,
    wait: 'Wait',
    run: 'Run',
    basis: (attempts: number) =>
      attempts === 0
        ? 'No finished attempts were recorded in this time range.'
        : `Based on the ${formatNoun(attempts, 'attempt')} that finished in this time range, successful or not.`,
    sampleBasis: ({ sample, timings, serverTimeMs }: QueueStatisticsResponse) =>
      timings === undefined
        ? 'No completed jobs are retained, so there is nothing to measure.'
        : `Based on the ${newest(sample.completed, 'completed job')}, finished from ${formatMoment(timings.fromMs, serverTimeMs)} to ${formatMoment(timings.toMs, serverTimeMs)}. The wait begins when a job is ready, so it excludes delays and backoff.`,
    duration,
  },
  names: {
    title: 'Job names',
    basis: 'The jobs that are ready, retrying or scheduled now, and the attempts in this time range.',
    sampleBasis: ({ sample }: QueueStatisticsResponse) =>
      `The jobs that are ready, retrying or scheduled now.${sample.completed === 0 ? '' : ` Run times of the ${newest(sample.completed, 'completed job')}.`}`,
    partial: (jobs: number) => `The counts are partial: they leave out ${formatNoun(jobs, 'waiting job')}.`,
    columns: {
      name: 'Name',
      ready: 'Ready',
      scheduled: 'Scheduled or retrying',
      completed: 'Completed',
      failed: 'Failed attempts',
      p50: 'Run p50',
      p95: 'Run p95',
    },
    others: 'Other names',
    empty: 'This queue has no jobs.',
  },
  workers: {
    title: 'Workers',
    summary: (processes: readonly WorkerProcess[]) => {
      const running = processes.filter(({ status }) => status === 'running').length;
      return running === 0 ? 'None running' : `${formatCount(running)} ${running === 1 ? 'process' : 'processes'}`;
    },
    basis: 'Workers that recently asked this queue for jobs. Their load includes any other queues they serve.',
    loading: 'Loading workers',
    empty: 'No worker has asked this queue for jobs recently.',
    disabledReason: 'This store does not report its workers.',
  },
} as const;

function newest(count: number, noun: string): string {
  return count === 1 ? `newest ${noun}` : `newest ${formatNoun(count, noun)}`;
}
