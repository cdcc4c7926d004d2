/** The queues and jobs that the tests of this folder share. */
import type { JobDetail, JobStore, NewJob } from '@holdfast/contract';
import type { SeededRandom } from '@holdfast/testing';

export const QUEUES = ['sync', 'export', 'events'] as const;
export const COST_MAX = 3;

const GROUPS = ['a', 'b', 'c', 'd'];

/** Returns a job that is retried quickly and without limit. */
export function randomJob(random: SeededRandom, payload: string): NewJob {
  return {
    queue: random.pick(QUEUES),
    name: random.pick(['x', 'y']),
    payload,
    priority: random.pick([0, 0, 1]),
    maxAttempts: null,
    backoff: { kind: 'fixed', baseMs: 20, maxMs: 20, jitter: 'none' },
    ...(random.chance(0.85) ? { group: random.pick(GROUPS) } : {}),
    ...(random.chance(0.2) ? { cost: 1 + random.below(COST_MAX) } : {}),
  };
}

export async function readJobs(store: JobStore, ids: readonly string[]): Promise<JobDetail[]> {
  const jobs: JobDetail[] = [];
  for (const id of ids) {
    const job = await store.job(id);
    if (job === undefined) throw new Error(`The store has lost job ${id}.`);
    jobs.push(job);
  }
  return jobs;
}

export async function countCompleted(store: JobStore): Promise<number> {
  return (await store.queues(QUEUES)).reduce((sum, { counts }) => sum + counts.completed, 0);
}
