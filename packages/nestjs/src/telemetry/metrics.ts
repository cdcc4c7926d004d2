import { realTime } from '@holdfast/contract/internal';
import {
  type Measurement,
  ofQueues,
  ofScheduleWarnings,
  ofStates,
  ofStores,
  ofTotals,
  ofWorkers,
} from './measurement.js';
import { type MetricKind, type Sample } from './metric.js';

/** A metric and how it is read. */
export interface Metric extends MetricKind {
  /**
   * How the values of several processes combine in a prom-client cluster. `oncePerStore` is for values that describe a
   * whole store: every process that shares the store reports them, so they must not be added up.
   */
  readonly aggregation: 'sum' | 'min' | 'max' | 'oncePerStore';
  readonly read: (measurement: Measurement) => Sample[];
}

const QUEUE = ['connection', 'queue'] as const;
const STORE = ['connection'] as const;

/** The table in docs/operations/monitoring.md is generated from this list. */
export const METRICS: readonly Metric[] = [
  {
    name: 'holdfast_jobs',
    help: 'Jobs in the store, by state.',
    type: 'gauge',
    labels: [...QUEUE, 'state'],
    aggregation: 'oncePerStore',
    read: ofStates,
  },
  {
    name: 'holdfast_queue_oldest_ready_seconds',
    help: 'Age of the oldest ready job, measured from when it became ready; 0 if no job is ready.',
    type: 'gauge',
    labels: QUEUE,
    aggregation: 'max',
    read: (measurement) =>
      ofQueues(measurement, ({ oldestReadyAtMs }) =>
        oldestReadyAtMs === undefined ? 0 : Math.max(0, measurement.nowMs - oldestReadyAtMs) / 1000,
      ),
  },
  {
    name: 'holdfast_queue_paused',
    help: '1 while the queue is paused.',
    type: 'gauge',
    labels: QUEUE,
    aggregation: 'max',
    read: (measurement) => ofQueues(measurement, ({ paused }) => (paused === undefined ? 0 : 1)),
  },
  {
    name: 'holdfast_dead_jobs_evicted_total',
    help: 'Dead jobs that retention deleted because of its count or bytes. A log counts from when it was opened.',
    type: 'counter',
    labels: QUEUE,
    aggregation: 'oncePerStore',
    read: (measurement) => ofQueues(measurement, ({ evictedDead }) => evictedDead?.count ?? 0),
  },
  {
    name: 'holdfast_job_attempts_total',
    help: 'Attempts that ended in this process, by outcome.',
    type: 'counter',
    labels: [...QUEUE, 'job_name', 'outcome'],
    aggregation: 'sum',
    read: ({ meter }) => meter.attempts.samples,
  },
  {
    name: 'holdfast_step_failures_total',
    help: 'Calls of step callbacks that threw.',
    type: 'counter',
    labels: [...QUEUE, 'job_name'],
    aggregation: 'sum',
    read: ({ meter }) => meter.stepFailures.samples,
  },
  {
    name: 'holdfast_job_run_seconds',
    help: 'Time from the start of a handler until the store recorded its outcome.',
    type: 'histogram',
    labels: [...QUEUE, 'job_name', 'outcome'],
    aggregation: 'sum',
    read: ({ meter }) => meter.runs.samples,
  },
  {
    name: 'holdfast_job_start_seconds',
    help: 'Time from enqueue to the start of the first attempt, including delays and snoozes. A redriven job is counted again.',
    type: 'histogram',
    labels: [...QUEUE, 'job_name'],
    aggregation: 'sum',
    read: ({ meter }) => meter.starts.samples,
  },
  {
    name: 'holdfast_worker_errors_total',
    help: 'Worker errors that were not caused by a job, by operation.',
    type: 'counter',
    labels: [...QUEUE, 'during'],
    aggregation: 'sum',
    read: ({ meter }) => meter.errors.samples,
  },
  {
    name: 'holdfast_worker_running',
    help: 'Handlers running in this process.',
    type: 'gauge',
    labels: QUEUE,
    aggregation: 'sum',
    read: (measurement) => ofWorkers(measurement, ({ running }) => running),
  },
  {
    name: 'holdfast_worker_runaways',
    help: 'Handlers in this process that are still running after their attempt timed out.',
    type: 'gauge',
    labels: QUEUE,
    aggregation: 'sum',
    read: (measurement) => ofWorkers(measurement, ({ runaways }) => runaways.length),
  },
  {
    name: 'holdfast_schedule_ticks_total',
    help: 'Ticks that this process handled, by outcome.',
    type: 'counter',
    labels: [...QUEUE, 'outcome'],
    aggregation: 'sum',
    read: ({ tickMeter }) => tickMeter.ticks.samples,
  },
  {
    name: 'holdfast_schedule_lateness_seconds',
    help: 'Time from a tick until this process enqueued its job.',
    type: 'histogram',
    labels: QUEUE,
    aggregation: 'sum',
    read: ({ tickMeter }) => tickMeter.lateness.samples,
  },
  {
    name: 'holdfast_schedule_warnings',
    help: 'Schedules in the store that need attention, by warning.',
    type: 'gauge',
    labels: [...QUEUE, 'warning'],
    aggregation: 'oncePerStore',
    read: ofScheduleWarnings,
  },
  {
    name: 'holdfast_store_up',
    help: '1 while the store is open and accepts jobs.',
    type: 'gauge',
    labels: STORE,
    aggregation: 'min',
    read: (measurement) => ofStores(measurement, ({ health }) => (health.status === 'open' ? 1 : 0)),
  },
  {
    name: 'holdfast_backup_age_seconds',
    help: "Age of the log's continuous backup.",
    type: 'gauge',
    labels: STORE,
    aggregation: 'max',
    read: (measurement) =>
      ofStores(measurement, ({ health: { backup } }) => backup && (realTime.now() - backup.copiedAtMs) / 1000),
  },
  {
    name: 'holdfast_store_failing_tasks',
    help: 'Background tasks that keep failing in this process.',
    type: 'gauge',
    labels: STORE,
    aggregation: 'sum',
    read: (measurement) => ofStores(measurement, ({ health }) => health.failingTasks?.length ?? 0),
  },
  {
    name: 'holdfast_store_reopened_total',
    help: 'Times the store was reopened after a failure.',
    type: 'counter',
    labels: STORE,
    aggregation: 'sum',
    read: (measurement) => ofStores(measurement, ({ health }) => health.reopened),
  },
  {
    name: 'holdfast_store_enqueued_total',
    help: 'Jobs stored since the store was opened.',
    type: 'counter',
    labels: STORE,
    aggregation: 'oncePerStore',
    read: (measurement) => ofTotals(measurement, ({ enqueued }) => enqueued),
  },
  {
    name: 'holdfast_store_lease_expiries_total',
    help: 'Leases that expired since the store was opened.',
    type: 'counter',
    labels: STORE,
    aggregation: 'oncePerStore',
    read: (measurement) => ofTotals(measurement, ({ leaseExpiries }) => leaseExpiries),
  },
  {
    name: 'holdfast_store_request_ids_dropped_total',
    help: 'Request ids dropped before they expired, since the store was opened. Raise retention.requestIds.count.',
    type: 'counter',
    labels: STORE,
    aggregation: 'oncePerStore',
    read: (measurement) => ofStores(measurement, ({ metrics }) => metrics && (metrics.droppedRequestIds?.total ?? 0)),
  },
  {
    name: 'holdfast_store_commits_total',
    help: 'Commits since the store was opened.',
    type: 'counter',
    labels: STORE,
    aggregation: 'oncePerStore',
    read: (measurement) => ofTotals(measurement, ({ commits }) => commits),
  },
  {
    name: 'holdfast_store_written_bytes_total',
    help: 'Bytes written since the store was opened.',
    type: 'counter',
    labels: STORE,
    aggregation: 'oncePerStore',
    read: (measurement) => ofTotals(measurement, ({ bytesWritten }) => bytesWritten),
  },
  {
    name: 'holdfast_store_sync_duration_seconds',
    help: 'Time that a log store took to sync to disk.',
    type: 'histogram',
    labels: STORE,
    aggregation: 'oncePerStore',
    read: ({ stores }) => stores.flatMap(({ connection, syncs }) => syncs.samples({ connection })),
  },
  {
    name: 'holdfast_store_engine_stall_seconds_max',
    help: 'Longest delay of an engine timer since the store was opened.',
    type: 'gauge',
    labels: STORE,
    aggregation: 'max',
    read: (measurement) => ofStores(measurement, ({ metrics }) => seconds(metrics?.engineStallMsMax)),
  },
  {
    name: 'holdfast_store_application_stall_seconds_max',
    help: 'Longest time the event loop was blocked when a lease was due to expire, since the store was opened.',
    type: 'gauge',
    labels: STORE,
    aggregation: 'max',
    read: (measurement) => ofStores(measurement, ({ metrics }) => seconds(metrics?.applicationStallMsMax)),
  },
  {
    name: 'holdfast_event_loop_delay_p50_seconds',
    help: 'Median event loop delay since the previous scrape.',
    type: 'gauge',
    labels: [],
    aggregation: 'max',
    read: ({ loopDelay }) => [{ labels: {}, value: loopDelay.p50Ms / 1000 }],
  },
  {
    name: 'holdfast_event_loop_delay_p99_seconds',
    help: '99th percentile of the event loop delay since the previous scrape.',
    type: 'gauge',
    labels: [],
    aggregation: 'max',
    read: ({ loopDelay }) => [{ labels: {}, value: loopDelay.p99Ms / 1000 }],
  },
  {
    name: 'holdfast_event_loop_delay_max_seconds',
    help: 'Longest event loop delay since the previous scrape.',
    type: 'gauge',
    labels: [],
    aggregation: 'max',
    read: ({ loopDelay }) => [{ labels: {}, value: loopDelay.maxMs / 1000 }],
  },
];

function seconds(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : ms / 1000;
}
