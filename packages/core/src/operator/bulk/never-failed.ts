import type { BulkPlanResponse, BulkTarget, JobRow, JobStore } from '@holdfast/contract';
import { readPages } from '@holdfast/contract/internal';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { isInWait, isRetrying, readProgress } from '../steps/step-progress.js';

/** Counting stops after this many matching jobs. */
const COUNTED_MAX = 10_000;

type NeverFailed = Pick<BulkPlanResponse['plan'], 'neverFailed'>;

/**
 * Counts the jobs that "Run now" would start early, although it is usually meant to end the backoff of others.
 * @param store a view that `withFullSearch` has returned
 */
export async function countNeverFailed(store: JobStore, { act, selection }: BulkTarget): Promise<NeverFailed> {
  if (act.kind !== 'runNow') return {};
  const dueTimes: number[] = [];
  let [read, isComplete] = [0, true];
  for await (const { rows, next } of candidates(store, selection)) {
    const progress = await readProgress(store, rows);
    for (const row of rows) {
      const steps = progress.get(row.id);
      if (!row.suspended && !isInWait(row, steps) && !isRetrying(row, steps?.unfinished)) dueTimes.push(row.runAtMs);
    }
    read += rows.length;
    isComplete = next === undefined;
    if (read >= COUNTED_MAX) break;
  }
  if (dueTimes.length === 0) return {};
  const jobs = { value: dueTimes.length, relation: isComplete ? 'exact' : 'atLeast' } as const;
  return { neverFailed: { jobs, dueFromMs: Math.min(...dueTimes), dueToMs: Math.max(...dueTimes) } };
}

type Candidate = Pick<JobRow, 'id' | 'state' | 'suspended' | 'attempts' | 'runAtMs' | 'enqueuedAtMs'>;

async function* candidates(
  store: JobStore,
  selection: BulkTarget['selection'],
): AsyncGenerator<{ readonly rows: readonly Candidate[]; readonly next?: string }> {
  if ('filter' in selection) {
    const { filter } = selection;
    if (filter.retrying || (filter.state ?? 'scheduled') !== 'scheduled') return;
    yield* readPages((page) => store.browse({ ...filter, upcoming: true }, page));
    return;
  }
  const rows: Candidate[] = [];
  for await (const job of jobDetails(store, [...new Set(selection.ids)])) {
    const { id, state, suspended, attempts, runAtMs, enqueuedAtMs } = job;
    if (state === 'scheduled')
      rows.push({ id, state, attempts, runAtMs, enqueuedAtMs, ...(suspended && { suspended }) });
  }
  yield { rows };
}
