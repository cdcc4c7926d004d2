import type { JobId, JobStore, QueueStepsResponse, QueueSummary } from '@holdfast/contract';
import { STEPS_NAMESPACE, STORE_LIMITS, stepKeys } from '@holdfast/contract/internal';
import { readOr } from '../../errors/error-cause.js';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import type { Writable } from '../../runtime/writable.js';
import { hasAnySteps } from '../../steps/read-heads.js';
import { awaitsRetry, type FailingStep, type Head } from '../../steps/storage/step-records.js';
import { isAtStep, type ListedJob, readProgress, type StepProgress, stepsAt, withStates } from './step-progress.js';

/** Counts jobs by their steps. Stores do not index steps, so this reads a row and a head for each job. */

/** The number of jobs that are sampled in each state. The OpenAPI description of `GET queues/steps` states it. */
const SAMPLE_JOBS_MAX = 1000;
const STEP_NAMES_MAX = 100;

export type StepCounts = Omit<QueueStepsResponse, 'serverTimeMs'>;

export async function countByStep(store: JobStore, queue: string): Promise<StepCounts> {
  const steps = new Map<string, Writable<Omit<StepCounts['steps'][number], 'dead'>>>();
  const { jobs, isComplete } = await sampleJobs(store, queue);
  for (const [jobId, progress] of jobs) {
    for (const { name, startedAtMs: sinceMs, failures } of stepsAt(progress)) {
      const count = steps.getOrInsertComputed(name, () => ({ name, jobs: 0, failing: 0, oldest: { jobId, sinceMs } }));
      count.jobs++;
      if (failures) count.failing++;
      if (sinceMs <= count.oldest.sinceMs) count.oldest = { jobId, sinceMs };
    }
  }
  const largest = [...steps.values()].sort((one, other) => other.jobs - one.jobs).slice(0, STEP_NAMES_MAX);
  return {
    steps: largest.length === 0 ? [] : await withDeadJobs(store, queue, largest),
    isComplete: isComplete && steps.size === largest.length,
    ...(!isComplete && { sampled: jobs.size }),
  };
}

async function withDeadJobs(
  store: JobStore,
  queue: string,
  steps: readonly Omit<StepCounts['steps'][number], 'dead'>[],
): Promise<StepCounts['steps']> {
  const { rows, next } = await store.browse({ queue, state: 'dead' }, { limit: STORE_LIMITS.pageRowsMax });
  const dead = [...(await readProgress(store, rows)).values()];
  const relation = next === undefined ? 'exact' : 'atLeast';
  return steps.map((step) => {
    const value = dead.filter((progress) => isAtStep(progress, step.name)).length;
    return { ...step, dead: { value, relation } };
  });
}

/**
 * The progress of a queue's newest unfinished jobs, up to the first page that has none. If that leaves jobs out,
 * one page of the store's heads adds others, so that jobs without steps do not hide the few that have some.
 */
async function sampleJobs(store: JobStore, queue: string) {
  const jobs = new Map<JobId, StepProgress | undefined>();
  const add = async (rows: readonly ListedJob[]): Promise<boolean> => {
    const progress = await readProgress(store, rows);
    for (const { id } of rows) jobs.set(id, progress.get(id));
    return progress.size > 0;
  };
  let isComplete = true;
  for (const state of (await hasAnySteps(store)) ? (['leased', 'scheduled', 'ready'] as const) : []) {
    let cursor: string | undefined;
    for (let read = 0; read < SAMPLE_JOBS_MAX; read += STORE_LIMITS.pageRowsMax) {
      const page = await store.browse({ queue, state }, { limit: STORE_LIMITS.pageRowsMax, ...(cursor && { cursor }) });
      cursor = page.next;
      if (!(await add(page.rows)) || cursor === undefined) break;
    }
    isComplete &&= cursor === undefined;
  }
  if (!isComplete) {
    const { records } = await firstRecords<Head>(store, stepKeys.head(''));
    const ids = records.filter((head) => head.queue === queue && !jobs.has(head.jobId)).map(({ jobId }) => jobId);
    await add((await withStates(store, ids)).filter(isUnfinished));
  }
  return { jobs, isComplete };
}

/**
 * By queue, the retrying jobs that the store does not count, because only their steps have failed. The keys of failing
 * steps are hashes, so the first page is a uniform sample, from which a larger number is estimated.
 */
export async function countStepRetries(store: JobStore): Promise<Map<string, number>> {
  const { records, total = records.length } = await firstRecords<FailingStep>(store, stepKeys.failure(''), true);
  const ids = records.map(({ jobId }) => jobId);
  const scheduled = (await withStates(store, [...new Set(ids)])).filter(({ state }) => state === 'scheduled');
  const progress = await readProgress(store, await withoutAttempted(store, scheduled));
  const counts = new Map<string, number>();
  for (const { jobId, queue, step } of records) {
    const { attempt, unfinished } = progress.get(jobId) ?? {};
    // A job with several such steps is counted at the first.
    if (attempt !== 1 || unfinished?.find(awaitsRetry)?.name !== step) continue;
    counts.set(queue, (counts.get(queue) ?? 0) + total / records.length);
  }
  return counts;
}

/** An attempt that fails before its first step does not write the head. Only the newest jobs are checked. */
async function withoutAttempted(store: JobStore, jobs: ListedJob[]): Promise<ListedJob[]> {
  if (jobs.length === 0) return jobs;
  const page = { limit: STORE_LIMITS.pageRowsMax, scanMax: SAMPLE_JOBS_MAX };
  const { rows } = await store.browse({ state: 'scheduled', attemptsMin: 1 }, page);
  const attempted = new Set(rows.map(({ id }) => id));
  return jobs.filter(({ id }) => !attempted.has(id));
}

export function withStepRetries(queues: readonly QueueSummary[], counts?: ReadonlyMap<string, number>): QueueSummary[] {
  return queues.map((queue) => {
    const added = Math.round(counts?.get(queue.name) ?? 0);
    return added === 0 ? queue : { ...queue, retrying: Math.min(queue.counts.scheduled, queue.retrying + added) };
  });
}

async function firstRecords<Value>(store: JobStore, prefix: string, count = false) {
  const page = await store.entries({ namespace: STEPS_NAMESPACE, prefix, limit: STORE_LIMITS.entriesMax, count });
  const records = page.entries.flatMap(({ value }) => readOr<Value[]>([], () => [JSON.parse(value)]));
  return { records, total: page.total };
}
