/** What only a worker knows. Workers of this process are asked, and others report it with their recent work. */
import type { JobRow, JobStore, WorkerName } from '@holdfast/contract';
import type { RunningStep } from '../steps/step-runs.js';
import { localWorkersOf } from '../worker/attempts/ended-attempts.js';
import { FULL_NAME_MS, readRecentWork } from './recent-work.js';

/** The steps of a job that have started, but may not be recorded yet. */
export async function readRunningSteps(store: JobStore, { queue, lease }: JobRow): Promise<readonly RunningStep[]> {
  if (lease === undefined) return [];
  for (const { runs } of localWorkersOf(store)) {
    for (const run of runs) if (run.token === lease.token) return run.runningSteps();
  }
  const { steps = [] } = (await readRecentWork(store, [queue])).get(queue) ?? {};
  return steps.filter(({ token }) => token === lease.token);
}

/** The workers that have reached their limit for the job's name, each with that limit. */
export async function readFullWorkers(
  store: JobStore,
  { queue, name }: JobRow,
  nowMs: number,
): Promise<Map<WorkerName, number>> {
  const local = [...localWorkersOf(store)].filter(({ queues }) => queues.includes(queue));
  const { fullNames = [] } = (await readRecentWork(store, [queue])).get(queue) ?? {};
  const remote = fullNames.filter(
    ({ worker, atMs }) => nowMs - atMs < FULL_NAME_MS && !local.some((one) => one.name === worker),
  );
  const full = [...remote, ...local.flatMap((worker) => worker.fullNames())].filter((one) => one.name === name);
  return new Map(full.map(({ worker, concurrency }) => [worker, concurrency]));
}
