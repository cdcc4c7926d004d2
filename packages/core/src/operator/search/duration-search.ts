import type { JobFilter, JobId, JobRow, JobStore, LastAttempt } from '@holdfast/contract';
import { filtersByDuration, matchesDuration, storeView, summarizeAttempt } from '@holdfast/contract/internal';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { countListed } from '../redaction/redacted-search.js';
import { narrowedPage } from './narrowed-page.js';

/** Keeps each page quick, although it reads every job that it passes. */
const DETAILS_SCAN_MAX = 2000;

export type TimedRow = JobRow & LastAttempt;

/** The store, except that `browse` and `plan` apply the bounds of a duration even if the store cannot. */
export function withDurationSearch(store: JobStore): JobStore {
  const isNative = async (filter: JobFilter): Promise<boolean> =>
    !filtersByDuration(filter) || (await store.lastAttempts?.([])) !== undefined;
  const browse: JobStore['browse'] = async (filter, page) => {
    if (await isNative(filter)) return store.browse(filter, page);
    const narrow = async (rows: readonly JobRow[]): Promise<JobRow[]> => {
      const matching = new Set((await timedRows(store, rows, filter)).map(({ id }) => id));
      return rows.filter(({ id }) => matching.has(id));
    };
    return narrowedPage((request) => store.browse(withoutDuration(filter), request), narrow, page, DETAILS_SCAN_MAX);
  };
  return storeView(store, {
    browse,
    async plan(jobs, options) {
      if ('ids' in jobs || (await isNative(jobs.all))) return store.plan!(jobs, options);
      const { asOf } = await store.plan!({ all: withoutDuration(jobs.all) }, { scanMax: 1 });
      return { asOf, ...(await countListed(browse, jobs.all, options?.scanMax)) };
    },
  });
}

export function withoutDuration({ durationMinMs: _min, durationMaxMs: _max, ...others }: JobFilter): JobFilter {
  return others;
}

/**
 * Adds the duration to each row, or the progress if its job is running. The progress is not redacted. A job may have
 * run again since it was listed, so a row is left out if its duration contradicts the filter.
 */
export async function timedRows(store: JobStore, rows: readonly JobRow[], filter: JobFilter): Promise<TimedRow[]> {
  const ids = rows.map(({ id }) => id);
  const attempts = (await store.lastAttempts?.(ids)) ?? (await readFromDetails(store, ids));
  const timed = rows.map((row, index): TimedRow => {
    const { durationMs, progress } = attempts[index]!;
    if (row.state === 'leased') return progress === undefined ? row : { ...row, progress };
    return durationMs === undefined ? row : { ...row, durationMs };
  });
  return timed.filter(({ durationMs }) => matchesDuration(durationMs, filter));
}

async function readFromDetails(store: JobStore, ids: readonly JobId[]): Promise<LastAttempt[]> {
  const found = new Map<JobId, LastAttempt>();
  for await (const { id, attemptLog } of jobDetails(store, ids)) found.set(id, summarizeAttempt(attemptLog.at(-1)));
  return ids.map((id) => found.get(id) ?? {});
}
