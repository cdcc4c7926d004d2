import type { JobFilter, JobRow, JobStore, Page } from '@holdfast/contract';

/** A page with `limit` rows unless it is the last one, also from a store without `capabilities.fillsPages`. */
export async function fullPage(
  store: Pick<JobStore, 'browse'>,
  filter: Pick<JobFilter, 'state' | 'queue' | 'name'>,
  limit: number,
  cursor?: string,
): Promise<Page<JobRow>> {
  const rows: JobRow[] = [];
  for (let next = cursor; ; ) {
    const page = await store.browse(filter, {
      limit: limit - rows.length,
      ...(next === undefined ? {} : { cursor: next }),
    });
    rows.push(...page.rows);
    next = page.next;
    if (next === undefined || rows.length >= limit) return { ...page, rows };
  }
}
