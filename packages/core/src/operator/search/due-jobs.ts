import type { JobFilter, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { isSearch, STORE_LIMITS } from '@holdfast/contract/internal';
import { searchPage } from './narrowed-page.js';

const { pageRowsMax, pageScanMax } = STORE_LIMITS;

/**
 * Scans the matching scheduled jobs newest first, and returns the `limit` that are due first. A suspended job has no
 * due time, and is left out. `next` continues the scan. Without `scanMax`, only `isOver` ends it early.
 * @param store a view that `withFullSearch` has returned
 */
export async function dueJobs(
  store: JobStore,
  filter: JobFilter,
  { limit, scanMax = Number.POSITIVE_INFINITY, ...page }: PageRequest,
  isOver: () => boolean = () => false,
): Promise<Page<JobRow>> {
  if ((filter.state ?? 'scheduled') !== 'scheduled') return searchPage([], page, undefined, 0);
  const { retrying: _retrying, upcoming: _upcoming, ...others } = filter;
  const dueFirst = !isSearch(others) && limit <= pageRowsMax;
  let first: JobRow[] = [];
  let { cursor } = page;
  let scanned = 0;
  for (;;) {
    const bounds = {
      limit: dueFirst ? limit : pageRowsMax,
      scanMax: Math.min(scanMax - scanned, pageScanMax),
      dueFirst,
    };
    const request = { ...page, ...bounds, ...(cursor && { cursor }) };
    const { rows, next, scan, total } = await store.browse({ ...filter, state: 'scheduled' }, request);
    first = [...rows.filter(({ suspended }) => !suspended), ...first].sort(byDueTime).slice(0, limit);
    scanned += scan?.scanned ?? rows.length;
    cursor = next;
    if (next === undefined || scanned >= scanMax || isOver()) {
      const found = searchPage(first, page, next, scanned, scan ? scan.candidates : total.value);
      return first.length < limit ? found : { ...found, total: { value: limit, relation: 'atLeast' } };
    }
  }
}

function byDueTime(one: JobRow, other: JobRow): number {
  return one.runAtMs - other.runAtMs || one.enqueuedAtMs - other.enqueuedAtMs;
}
