import type { JobRow, Page, PageRequest } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';

const { pageRowsMax, pageScanDefault } = STORE_LIMITS;

/**
 * One page of a search for a condition that the store cannot apply. Its cursors are those of `browse`. With
 * `dueFirst`, it can have more than `limit` rows.
 * @param narrow returns the rows that match, in their order
 * @param narrowedMax ends the page after this many rows of the store, if `narrow` is slow
 */
export async function narrowedPage(
  browse: (page: PageRequest) => Promise<Page<JobRow>>,
  narrow: (rows: readonly JobRow[]) => Promise<readonly JobRow[]>,
  { dueFirst, ...page }: PageRequest,
  narrowedMax = Number.POSITIVE_INFINITY,
): Promise<Page<JobRow>> {
  if (dueFirst) {
    // The store leaves out the jobs that are due later, so its rows are enough only if enough of them match.
    const batch = await browse({ ...page, dueFirst, limit: pageRowsMax });
    const matches = await narrow(batch.rows);
    if (batch.rows.length < pageRowsMax || matches.length >= page.limit) return { ...batch, rows: matches };
  }
  const rows: JobRow[] = [];
  let { cursor: next, limit } = page;
  let [scanned, narrowed] = [0, 0];
  for (;;) {
    const batch = await browse({ ...page, limit, ...(next && { cursor: next }) });
    const matches = await narrow(batch.rows);
    const surplus = matches[page.limit - rows.length];
    // A batch that goes past the end of the page is read again, to get the cursor of that place.
    limit = surplus === undefined ? pageRowsMax : batch.rows.indexOf(surplus);
    if (surplus !== undefined) continue;
    rows.push(...matches);
    scanned += batch.scan?.scanned ?? batch.rows.length;
    narrowed += batch.rows.length;
    next = batch.next;
    const isEnough = scanned >= (page.scanMax ?? pageScanDefault) || narrowed >= narrowedMax;
    if (next === undefined || rows.length === page.limit || isEnough) {
      return searchPage(rows, page, next, scanned, candidatesOf(batch));
    }
  }
}

function candidatesOf({ scan, total }: Page<JobRow>): number | undefined {
  return scan === undefined && total.relation === 'exact' ? total.value : scan?.candidates;
}

export function searchPage<Row>(
  rows: readonly Row[],
  { cursor }: Pick<PageRequest, 'cursor'>,
  next: string | undefined,
  scanned: number,
  candidates?: number,
): Page<Row> {
  const total = { value: rows.length, relation: (cursor ?? next) === undefined ? 'exact' : 'atLeast' } as const;
  if (next === undefined) return { rows, total, scan: { scanned, exhausted: true } };
  return { rows, next, total, scan: { scanned, exhausted: false, ...(candidates !== undefined && { candidates }) } };
}
