/** What only a worker knows. Workers of this process are asked, and others report it with their history. */
import type { JobRow, JobStore, WorkerName } from '@holdfast/contract';
import { HISTORY_NAMESPACE, RECENT_WORK_PREFIX, readKeys } from '@holdfast/contract/internal';
import type { RunningStep } from '../steps/step-runs.js';
import { localWorkersOf } from '../worker/attempts/ended-attempts.js';
import { handlesName } from '../worker/present-workers.js';
import { PAUSED_WORKERS_KEY, type PausedWorker, pausedWorkersOf } from './paused-workers.js';
import { FULL_NAME_MS, NO_WORK, type RecentWork, readRecentWork } from './recent-work.js';

/** The steps of a job that have started, but may not be recorded yet. */
export async function readRunningSteps(store: JobStore, { queue, lease }: JobRow): Promise<readonly RunningStep[]> {
  if (lease === undefined) return [];
  for (const { runs } of localWorkersOf(store)) {
    for (const run of runs) if (run.token === lease.token) return run.runningSteps();
  }
  const { steps = [] } = (await readRecentWork(store, [queue])).get(queue) ?? {};
  return steps.filter(({ token }) => token === lease.token);
}

/** The workers that handle a job, but do not claim it now. */
export interface UnavailableWorkers {
  /** Those that have reached their limit for the job's name, each with that limit. */
  readonly fullWorkers: ReadonlyMap<WorkerName, number>;
  readonly pausedWorkers: readonly PausedWorker[];
}

export async function readUnavailableWorkers(
  store: JobStore,
  { queue, name }: JobRow,
  nowMs: number,
): Promise<UnavailableWorkers> {
  const keys = [RECENT_WORK_PREFIX + queue, PAUSED_WORKERS_KEY];
  const entries = (await readKeys(store, HISTORY_NAMESPACE, keys)).entries;
  const [work, paused] = keys.map((key) => entries.find((entry) => entry.key === key));
  const local = [...localWorkersOf(store)].filter(({ queues }) => queues.includes(queue));
  const { fullNames = [] }: RecentWork = work ? JSON.parse(work.value) : NO_WORK;
  const remote = fullNames.filter(
    ({ worker, atMs }) => nowMs - atMs < FULL_NAME_MS && !local.some((one) => one.name === worker),
  );
  const full = [...remote, ...local.flatMap((worker) => worker.fullNames())].filter((one) => one.name === name);
  return {
    fullWorkers: new Map(full.map(({ worker, concurrency }) => [worker, concurrency])),
    pausedWorkers: pausedWorkersOf(store, paused, nowMs).filter(
      (worker) => worker.queues.includes(queue) && handlesName(worker, name),
    ),
  };
}
