import type { JobFilter, JobStore, Page, PageRequest } from '@holdfast/contract';
import { matchesDuration, readPages, STORE_LIMITS } from '@holdfast/contract/internal';
import { type TimedRow, timedRows, withoutDuration } from './duration-search.js';
import { searchPage } from './narrowed-page.js';

const { pageRowsMax, pageScanDefault } = STORE_LIMITS;

/**
 * Scans the matching jobs newest first, and returns the `limit` slowest of them, the newer one first in a tie. `next`
 * continues the scan, and stays valid if `durationMinMs` changes. Without `scanMax`, only `isOver` ends it early.
 * The first page includes the running jobs, with the time for which they have run until `nowMs`.
 * @param store a view that `withFullSearch` has returned
 */
export async function slowestJobs(
  store: JobStore,
  filter: JobFilter,
  { limit, scanMax = Number.POSITIVE_INFINITY, ...page }: PageRequest,
  nowMs: number,
  isOver: () => boolean = () => false,
): Promise<Page<TimedRow>> {
  let slowest = page.cursor === undefined ? await longestRunning(store, filter, { ...page, limit }, nowMs) : [];
  let { cursor } = page;
  let { durationMinMs = 0 } = filter;
  let scanned = 0;
  for (;;) {
    const wanted = { ...filter, durationMinMs };
    const bounds = { limit: pageRowsMax, scanMax: Math.min(scanMax - scanned, pageScanDefault) };
    const { rows, next, scan } = await store.browse(wanted, { ...page, ...bounds, ...(cursor && { cursor }) });
    slowest = merged(slowest, await timedRows(store, rows, wanted), limit);
    // From here on the store skips the jobs that cannot enter the list, which is nearly all of them.
    if (slowest.length === limit) durationMinMs = slowest.at(-1)!.durationMs! + 1;
    scanned += scan?.scanned ?? rows.length;
    cursor = next;
    if (next === undefined || scanned >= scanMax || isOver()) {
      const found = searchPage(slowest, page, next, scanned, scan?.candidates);
      return slowest.length < limit ? found : { ...found, total: { value: limit, relation: 'atLeast' } };
    }
  }
}

/** Reads all running jobs, because those that started first are usually listed last. Workers limit their number. */
async function longestRunning(
  store: JobStore,
  filter: JobFilter,
  { limit, ...page }: PageRequest,
  nowMs: number,
): Promise<TimedRow[]> {
  if ((filter.state ?? 'leased') !== 'leased') return [];
  const running = { ...withoutDuration(filter), state: 'leased' } as const;
  let longest: TimedRow[] = [];
  for await (const { rows } of readPages((request) => store.browse(running, { ...page, ...request }))) {
    const timed = rows.map((row) => ({ ...row, durationMs: Math.max(0, nowMs - (row.lease?.leasedAtMs ?? nowMs)) }));
    longest = merged(
      longest,
      timed.filter(({ durationMs }) => matchesDuration(durationMs, filter)),
      limit,
    );
  }
  return timedRows(store, longest, {});
}

/** A job that has ended since it was found running is listed as it is now. */
function merged(earlier: readonly TimedRow[], later: readonly TimedRow[], limit: number): TimedRow[] {
  const byId = new Map([...earlier, ...later].map((row) => [row.id, row]));
  return [...byId.values()].sort((one, other) => other.durationMs! - one.durationMs!).slice(0, limit);
}
