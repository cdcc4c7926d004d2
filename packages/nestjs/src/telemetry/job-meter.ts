import { realTime } from '@holdfast/contract/internal';
import { type JobFacts } from '@holdfast/core';
import { stepRuns } from '@holdfast/core/internal';
import { ENDS_ATTEMPT, WORKER_EVENTS } from '../worker/job-scopes.js';
import { type QueueWorker } from '../worker/queue-worker.js';
import { Counters, Histograms } from './series.js';

/** Bucket bounds in seconds, for jobs that take from milliseconds to an hour. */
const RUN_BOUNDS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300, 900, 3600];
const START_BOUNDS = [...RUN_BOUNDS, 21_600, 86_400];
/** Distinct job names per queue. Further names are counted as `other`. */
const NAMES_MAX = 100;

/** Counts the attempts and errors of each worker passed to `listen`. */
export class JobMeter {
  readonly attempts = new Counters();
  readonly stepFailures = new Counters();
  readonly errors = new Counters();
  readonly runs = new Histograms(RUN_BOUNDS);
  readonly starts = new Histograms(START_BOUNDS);
  readonly #names = new WeakMap<QueueWorker, Set<string>>();

  listen(worker: QueueWorker): void {
    for (const outcome of WORKER_EVENTS) {
      if (outcome === 'error' || outcome === 'blocked') continue;
      worker.on(outcome, (event) => {
        if (ENDS_ATTEMPT[outcome](event as never))
          this.#count(worker, 'hold' in event ? 'rateLimited' : outcome, event);
      });
    }
    worker.on('stepFailed', ({ job }) =>
      this.stepFailures.add({ ...labelsOf(worker), job_name: this.#nameOf(worker, job.name) }),
    );
    worker.on('error', ({ during }) => this.errors.add({ ...labelsOf(worker), during }));
  }

  #count(worker: QueueWorker, outcome: string, event: { readonly job: JobFacts; readonly durationMs?: number }): void {
    const { job, durationMs } = event;
    const labels = { ...labelsOf(worker), job_name: this.#nameOf(worker, job.name) };
    this.attempts.add({ ...labels, outcome });
    if (durationMs === undefined) return;
    const { earlierRunMs = 0, isResumed = false } = stepRuns.get(job) ?? {};
    this.runs.observe({ ...labels, outcome }, (earlierRunMs + durationMs) / 1000);
    if (job.attempt > 1 || isResumed) return;
    const startedAfterMs = Math.max(0, realTime.now() - durationMs - job.enqueuedAtMs);
    this.starts.observe(labels, startedAfterMs / 1000);
  }

  #nameOf(worker: QueueWorker, name: string): string {
    const names = this.#names.get(worker) ?? new Set();
    this.#names.set(worker, names);
    if (names.has(name)) return name;
    if (names.size >= NAMES_MAX) return 'other';
    names.add(name);
    return name;
  }
}

function labelsOf({ connection, queueName }: QueueWorker) {
  return { connection: connection.name, queue: queueName };
}
