import type { JobRow, Page, PageRequest } from '@holdfast/contract';

/**
 * Fills a page of a plain (non-search) filter from as many slices as it takes. The engine serves other calls between
 * two slices. One extra row is requested, so that `next` never leads to an empty page.
 */
export async function listPage(
  slice: (page: PageRequest) => Promise<Page<JobRow>>,
  page: PageRequest,
): Promise<Page<JobRow>> {
  const rows: JobRow[] = [];
  for (let request = page; ; ) {
    const { rows: found, next, total } = await slice({ ...request, limit: page.limit + 1 - rows.length });
    rows.push(...found);
    if (rows.length > page.limit) return { rows: rows.slice(0, -1), next: rows[page.limit - 1]!.id, total };
    if (next === undefined) return { rows, total };
    request = { ...page, cursor: next };
  }
}
