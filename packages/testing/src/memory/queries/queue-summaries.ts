import { JOB_STATES, type JobState, type QueueSummary } from '@holdfast/contract';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';

/** Summarizes every queue that has held a job or was paused, sorted by name. */
export function queueSummaries(table: JobTable, wallMs: number): QueueSummary[] {
  const names = [...new Set([...table.throughput.keys(), ...table.pauses.names])].sort((one, other) =>
    one < other ? -1 : 1,
  );
  return names.map((name) => {
    const jobs = table.jobs.filter(({ shape }) => shape.queue === name);
    const ready = jobs.filter(({ state }) => state === 'ready').map(({ runAtMs }) => runAtMs);
    const suspended = jobs.filter((job) => job.suspended).length;
    const paused = table.pauses.of(name);
    return {
      name,
      counts: countsOf(jobs),
      retrying: jobs.filter(({ state, attempts }) => state === 'scheduled' && attempts > 0).length,
      ...(suspended === 0 ? {} : { suspended }),
      ...(ready.length === 0 ? {} : { oldestReadyAtMs: Math.min(...ready) }),
      throughput: table.throughputOf(name).read(wallMs),
      ...(paused === undefined ? {} : { paused }),
    };
  });
}

function countsOf(jobs: readonly MemoryJob[]): Record<JobState, number> {
  const count = (state: JobState) => jobs.filter((job) => job.state === state).length;
  return Object.fromEntries(JOB_STATES.map((state) => [state, count(state)])) as Record<JobState, number>;
}
