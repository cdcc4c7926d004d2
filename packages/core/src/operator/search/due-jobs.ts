import type { JobFilter, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { isSearch, STORE_LIMITS } from '@holdfast/contract/internal';
import { byDueTime, type DuePosition } from '@holdfast/contract/internal/filter';
import { searchPage } from './narrowed-page.js';
import { browseRetries } from './unordered-retries.js';

const { pageRowsMax, pageScanMax } = STORE_LIMITS;

export interface DueRequest extends PageRequest {
  /** Leaves out this job and those that are due before it, although `total` counts them. */
  readonly after?: DuePosition | undefined;
}

/**
 * Scans the matching scheduled jobs newest first, and returns the `limit` that are due first. A suspended job has no
 * due time, and is left out. `next` continues the scan. Without `scanMax`, only `isOver` ends it early.
 * @param store a view that `withFullSearch` has returned
 */
export async function dueJobs(
  store: JobStore,
  filter: JobFilter,
  { limit, scanMax = Number.POSITIVE_INFINITY, after, ...page }: DueRequest,
  isOver: () => boolean = () => false,
): Promise<Page<JobRow>> {
  if ((filter.state ?? 'scheduled') !== 'scheduled') return searchPage([], page, undefined, 0);
  const { retrying, upcoming: _upcoming, ...others } = filter;
  const canSort = !isSearch(others) && limit <= pageRowsMax;
  const browse = (request: PageRequest) =>
    canSort && retrying
      ? browseRetries(store, filter, request)
      : store.browse({ ...filter, state: 'scheduled' }, request);
  let first: JobRow[] = [];
  let { cursor } = page;
  let [scanned, matches, isCounted] = [0, 0, true];
  /** The store's sort is not used until this many jobs have been scanned. */
  let unsortedUntil = 0;
  for (;;) {
    const dueFirst = canSort && scanned >= unsortedUntil;
    const bounds = {
      // The first batch is large enough to count a short list.
      limit: dueFirst && after === undefined && cursor !== undefined ? limit : pageRowsMax,
      scanMax: Math.min(scanMax - scanned, pageScanMax),
      dueFirst,
    };
    const { rows, next, scan, total } = await browse({ ...page, ...bounds, ...(cursor && { cursor }) });
    const passed = scan?.scanned ?? rows.length;
    const due = rows.filter(({ suspended }) => !suspended);
    const wanted = due.filter((row) => after === undefined || byDueTime(after, row) < 0);
    if (dueFirst && wanted.length < Math.min(limit, due.length)) {
      // The jobs of earlier pages may have displaced those of this one, so the batch is read again in full.
      unsortedUntil = scanned + Math.max(passed, 1);
      continue;
    }
    first = [...wanted, ...first].sort(byDueTime).slice(0, limit);
    scanned += passed;
    matches += due.length;
    isCounted &&= !dueFirst || rows.length < bounds.limit;
    cursor = next;
    if (next === undefined || scanned >= scanMax || isOver()) {
      const found = searchPage(first, page, next, scanned, scan ? scan.candidates : total.value);
      return { ...found, total: { value: matches, relation: isCounted ? found.total.relation : 'atLeast' } };
    }
  }
}
