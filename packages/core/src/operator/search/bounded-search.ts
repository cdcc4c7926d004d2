import type { Clock, JobFilter, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { STORE_LIMITS, storeView } from '@holdfast/contract/internal';
import { mayProbeHidden } from '../redaction/redacted-search.js';
import type { Redaction } from '../redaction/redaction.js';
import { withFullSearch } from './full-search.js';
import { searchPage } from './narrowed-page.js';

/** After this long, a sort or a grouping returns what it has found so far. */
const SCAN_MS = 250;
/**
 * A search that may match hidden values is limited to a number of jobs, because a time limit would reveal those hits,
 * which are slow to check. An application's own rules often hide ordinary values, so that every job is such a hit.
 */
const HIDDEN_SCAN_MAX = { builtInRules: STORE_LIMITS.pageScanDefault, ownRules: 4000 };
/** The last resort for very large jobs. It applies between windows, so it reveals no more than a request's duration. */
const HIDDEN_SCAN_MS = 3000;
const WINDOW_JOBS = 1000;

/** The search of one request. */
export interface BoundedSearch {
  readonly searchable: JobStore;
  /** Whether the request must return what it has found, instead of reading another page. */
  isOver(): boolean;
}

interface SearchParts {
  readonly store: JobStore;
  readonly redaction: Redaction;
  readonly clock: Pick<Clock, 'monotonicMs'>;
}

/** @param signal makes the search throw its reason, for a client that has left */
export function boundedSearch(
  { store, redaction, clock }: SearchParts,
  filter: JobFilter,
  signal?: AbortSignal,
): BoundedSearch {
  const searchable = withFullSearch(store, redaction, signal);
  const startMs = clock.monotonicMs();
  const elapsedMs = (): number => clock.monotonicMs() - startMs;
  if (!mayProbeHidden(redaction, filter)) return { searchable, isOver: () => elapsedMs() >= SCAN_MS };

  let jobsLeft: number = HIDDEN_SCAN_MAX[redaction.hasPaths || redaction.needsWholeJob ? 'ownRules' : 'builtInRules'];
  const isOver = (): boolean => jobsLeft <= 0 || elapsedMs() >= HIDDEN_SCAN_MS;
  const browse = async (wanted: JobFilter, page: PageRequest): Promise<Page<JobRow>> => {
    const { limit, scanMax = STORE_LIMITS.pageScanDefault } = page;
    const rows: JobRow[] = [];
    let { cursor } = page;
    let scanned = 0;
    for (;;) {
      const bounds = { limit: limit - rows.length, scanMax: Math.min(scanMax - scanned, WINDOW_JOBS) };
      const window = await searchable.browse(wanted, { ...page, ...bounds, ...(cursor && { cursor }) });
      const passed = window.scan?.scanned ?? window.rows.length;
      rows.push(...window.rows);
      scanned += passed;
      jobsLeft -= passed;
      cursor = window.next;
      if (cursor === undefined || rows.length >= limit || scanned >= scanMax || isOver()) {
        return searchPage(rows, page, cursor, scanned, window.scan?.candidates);
      }
    }
  };
  return { searchable: storeView(searchable, { browse }), isOver };
}
