import type { JobDetail, JobFilter, JobRow, JobStore, QueueSummary } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { withSteps } from '../steps/step-progress.js';
import { withStepSearch } from '../steps/step-search.js';

/** A job's attempts can only be read together with its payload and result. Reading stops after this many bytes. */
const DETAIL_BYTES_MAX = 8 * 1024 * 1024;
/** Few enough to leave most of a database pool to the workers. */
const CONCURRENT_READS = 2;
const STEP_SCAN_MAX = 1000;

/** The successful attempt of a completed job. */
export interface CompletedRun {
  readonly name: string;
  readonly waitMs: number;
  readonly runMs: number;
  readonly endedAtMs: number;
}

/** One page of a queue's newest jobs in any state, and one page for each state of interest. */
export interface QueueSample {
  readonly newest: readonly JobRow[];
  readonly completed: readonly CompletedRun[];
  readonly dead: readonly JobRow[];
  readonly retrying: readonly JobRow[];
}

/** Works on every store, and its cost does not grow with the queue. The errors are not redacted. */
export async function sampleQueue(store: JobStore, { name, counts, retrying }: QueueSummary): Promise<QueueSample> {
  const newest = async (filter: JobFilter) =>
    (await store.browse({ ...filter, queue: name }, { limit: STORE_LIMITS.pageRowsMax })).rows;
  return {
    newest: await newest({}),
    completed: counts.completed === 0 ? [] : await readRuns(store, await newest({ state: 'completed' })),
    dead: counts.dead === 0 ? [] : await newest({ state: 'dead' }),
    retrying: [
      ...(retrying === 0 ? [] : await newest({ state: 'scheduled', attemptsMin: 1 })),
      ...(counts.scheduled === retrying ? [] : await withRetryingSteps(store, name)),
    ],
  };
}

async function withRetryingSteps(store: JobStore, queue: string): Promise<readonly JobRow[]> {
  const page = { limit: STORE_LIMITS.pageRowsMax, scanMax: STEP_SCAN_MAX };
  const { rows } = await withStepSearch(store).browse({ queue, retrying: true }, page);
  return withSteps(
    store,
    rows.filter(({ attempts }) => attempts === 0),
    async (_, error) => error,
  );
}

async function readRuns(store: JobStore, rows: readonly JobRow[]): Promise<CompletedRun[]> {
  const runs: CompletedRun[] = [];
  let bytes = 0;
  for (let from = 0; from < rows.length && bytes < DETAIL_BYTES_MAX; from += CONCURRENT_READS) {
    const jobs = await Promise.all(rows.slice(from, from + CONCURRENT_READS).map(({ id }) => store.job(id)));
    // Retention may have deleted a job since it was listed.
    for (const job of jobs.filter((found) => found !== undefined)) {
      bytes += job.payloadBytes + Buffer.byteLength(job.result ?? '');
      const run = completedRun(job);
      if (run !== undefined) runs.push(run);
    }
  }
  return runs;
}

function completedRun({ name, runAtMs, attemptLog }: JobDetail): CompletedRun | undefined {
  const attempt = attemptLog.at(-1);
  if (attempt?.outcome !== 'completed' || attempt.endedAtMs === undefined) return undefined;
  const { startedAtMs, endedAtMs } = attempt;
  // The wall clock can be set back between any two of these times.
  return { name, waitMs: Math.max(0, startedAtMs - runAtMs), runMs: Math.max(0, endedAtMs - startedAtMs), endedAtMs };
}
