import type { Clock, JobRow, Page, PageRequest } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';

/** Time limit for one page, regardless of `scanMax`. When it is reached, the rows found so far are returned. */
const SEARCH_MS_MAX = 250;

/** Assembles a page of search results from slices. The engine serves other calls between two slices. */
export async function searchPage(
  slice: (page: PageRequest) => Promise<Page<JobRow>>,
  { limit, cursor, scanMax = STORE_LIMITS.pageScanDefault, ...options }: PageRequest,
  clock: Pick<Clock, 'monotonicMs'>,
): Promise<Page<JobRow>> {
  const untilMs = clock.monotonicMs() + SEARCH_MS_MAX;
  const rows: JobRow[] = [];
  let scanned = 0;
  let next = cursor;
  for (;;) {
    const part = await slice({
      ...options,
      limit: limit - rows.length,
      scanMax: scanMax - scanned,
      ...(next === undefined ? {} : { cursor: next }),
    });
    if (part.scan === undefined) return part;
    rows.push(...part.rows);
    scanned += part.scan.scanned;
    next = part.next;
    const isOver = rows.length === limit || scanned >= scanMax || clock.monotonicMs() >= untilMs;
    if (next !== undefined && !isOver) continue;
    const exhausted = next === undefined;
    return {
      rows,
      ...(next === undefined ? {} : { next }),
      total: totalOf(part, rows.length, exhausted && cursor === undefined),
      scan: { ...part.scan, scanned },
    };
  }
}

/** Uses the engine's total if that is exact, otherwise the number of rows found. */
function totalOf({ total }: Page<JobRow>, found: number, isAll: boolean): Page<JobRow>['total'] {
  if (total.relation === 'exact' && total.value > found) return total;
  return { value: found, relation: isAll || total.relation === 'exact' ? 'exact' : 'atLeast' };
}
