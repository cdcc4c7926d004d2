import type { MemoryJob } from './memory-job.js';

/** The job fields that an event carries. */
export function eventFields({ id, shape: { queue, name } }: MemoryJob) {
  return { id, queue, name };
}

/** Compares jobs by claim order. */
export function inOrder(one: MemoryJob, other: MemoryJob): number {
  return one.shape.priority - other.shape.priority || one.rankAtMs - other.rankAtMs || one.number - other.number;
}

/** Counts the ready jobs ahead of `job` in its queue. Returns `undefined` unless the job is ready. */
export function jobsAhead(jobs: readonly MemoryJob[], job: MemoryJob): number | undefined {
  if (job.state !== 'ready') return undefined;
  const { queue } = job.shape;
  return jobs.filter((other) => other.state === 'ready' && other.shape.queue === queue && inOrder(other, job) < 0)
    .length;
}

export function digits(value: number, length: number): string {
  return String(value).padStart(length, '0');
}
