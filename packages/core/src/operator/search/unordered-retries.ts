import type { JobFilter, JobId, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { isRetrying, readFailingSteps, readProgress } from '../steps/step-progress.js';
import { searchPage } from './narrowed-page.js';

/** Looking up the jobs of more failing steps than this would be no faster than the scan. */
const LOOKUPS_MAX = 1000;
/** Followed by the id of the last job that was looked up. */
const STEPS_CURSOR = 'failing-steps:';
/** Followed by a cursor of the store, if there is one yet. */
const ATTEMPTS_CURSOR = 'attempts:';

/**
 * Lists the retrying jobs in no particular order. To list them newest first, a single failing step forces a scan of all
 * scheduled jobs. This looks up the jobs of a few failing steps instead, and then lets the store find the others.
 * @param store a view that `withStepSearch` has returned
 */
export async function browseRetries(store: JobStore, wanted: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
  const { retrying: _retrying, ...filter } = { state: 'scheduled', ...wanted } as const;
  const { cursor, ...first } = page;
  if (cursor?.startsWith(ATTEMPTS_CURSOR)) {
    const own = cursor.slice(ATTEMPTS_CURSOR.length);
    const attempted = { ...filter, attemptsMin: filter.attemptsMin || 1 };
    const { rows, next, scan } = await store.browse(attempted, { ...first, ...(own && { cursor: own }) });
    return searchPage(rows, page, next && ATTEMPTS_CURSOR + next, scan?.scanned ?? rows.length, scan?.candidates);
  }
  const failing = await idsToLookUp(store, filter, cursor);
  if (failing === undefined) return store.browse({ ...filter, retrying: true }, page);
  const left = failing.filter((id) => id > (cursor?.slice(STEPS_CURSOR.length) ?? ''));
  const ids = left.slice(0, page.limit);
  const found = await mapInBatches(ids, async (id) => {
    const { rows } = await store.browse({ ...filter, id }, first);
    return rows.filter((row) => row.id === id && row.attempts === 0);
  });
  const progress = await readProgress(store, found.flat());
  const rows = found.flat().filter((row) => isRetrying(row, progress.get(row.id)?.unfinished));
  return searchPage(rows, page, left.length > ids.length ? STEPS_CURSOR + ids.at(-1) : ATTEMPTS_CURSOR, ids.length);
}

/** The sorted ids of the jobs with failing steps, or `undefined` if the list is a scan. Its first page decides that. */
async function idsToLookUp(
  store: JobStore,
  filter: JobFilter,
  cursor: string | undefined,
): Promise<JobId[] | undefined> {
  const isFirst = cursor === undefined;
  if (isFirst ? filter.state !== 'scheduled' || filter.id !== undefined : !cursor.startsWith(STEPS_CURSOR))
    return undefined;
  const failing = await readFailingSteps(store, isFirst ? LOOKUPS_MAX : Number.POSITIVE_INFINITY);
  if (isFirst && (failing.length === 0 || failing.length >= LOOKUPS_MAX)) return undefined;
  return [...new Set(failing.map(({ jobId }) => jobId))].sort();
}
