import type { JobFilter, JobStore, Page, PageRequest } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { type TimedRow, timedRows } from './duration-search.js';
import { searchPage } from './narrowed-page.js';

const { pageRowsMax, pageScanDefault } = STORE_LIMITS;

/**
 * Scans the matching jobs newest first, and returns the `limit` slowest of them, the newer one first in a tie. `next`
 * continues the scan, and stays valid if `durationMinMs` changes. Without `scanMax`, only `isOutOfTime` ends it early.
 * @param store a view that `withFullSearch` has returned
 */
export async function slowestJobs(
  store: JobStore,
  filter: JobFilter,
  { limit, scanMax = Number.POSITIVE_INFINITY, ...page }: PageRequest,
  isOutOfTime: () => boolean = () => false,
): Promise<Page<TimedRow>> {
  let slowest: TimedRow[] = [];
  let { cursor } = page;
  let { durationMinMs = 0 } = filter;
  let scanned = 0;
  for (;;) {
    const wanted = { ...filter, durationMinMs };
    const bounds = { limit: pageRowsMax, scanMax: Math.min(scanMax - scanned, pageScanDefault) };
    const { rows, next, scan } = await store.browse(wanted, { ...page, ...bounds, ...(cursor && { cursor }) });
    slowest = [...slowest, ...(await timedRows(store, rows, wanted))]
      .sort((one, other) => other.durationMs! - one.durationMs!)
      .slice(0, limit);
    // From here on the store skips the jobs that cannot enter the list, which is nearly all of them.
    if (slowest.length === limit) durationMinMs = slowest.at(-1)!.durationMs! + 1;
    scanned += scan?.scanned ?? rows.length;
    cursor = next;
    if (next === undefined || scanned >= scanMax || isOutOfTime()) {
      const found = searchPage(slowest, page, next, scanned, scan?.candidates);
      return slowest.length < limit ? found : { ...found, total: { value: limit, relation: 'atLeast' } };
    }
  }
}
