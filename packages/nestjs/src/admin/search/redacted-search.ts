import type { JobFilter, JobRow, JobState, JobStore, Page, PageRequest, SelectionPlan } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import type { RedactedRows } from './redacted-rows.js';

const { pageRowsMax, pageScanDefault, planQueuesMax } = STORE_LIMITS;
const PLAN_SAMPLES_MAX = 5;

/** Text searches whose hits are checked again after redaction, so that a hidden value never decides a result. */
export class RedactedSearch {
  readonly #store: JobStore;
  readonly #rows: RedactedRows;

  constructor(store: JobStore, rows: RedactedRows) {
    this.#store = store;
    this.#rows = rows;
  }

  /**
   * A page ends at its last visible row or where the scan budget ends, never at a hidden hit. Otherwise the cursor
   * and the number of scanned jobs would reveal that hit.
   */
  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    if (!this.#rows.mayMatchHidden(filter)) return this.#store.browse(filter, page);
    const { scanMax = pageScanDefault, withPayload = false } = page;
    const needsPayload = withPayload || (filter.text !== undefined && this.#store.capabilities.listsPayloads === true);
    const rows: JobRow[] = [];
    let { limit, cursor } = page;
    let scanned = 0;
    for (;;) {
      const request = { limit, scanMax: scanMax - scanned, ...(cursor === undefined ? {} : { cursor }) };
      const batch = await this.#store.browse(filter, needsPayload ? { ...request, withPayload: true } : request);
      const visible = await this.#visible(batch.rows, filter);
      const last = visible[page.limit - rows.length - 1];
      if (last !== undefined && batch.rows.indexOf(last) + 1 < limit) {
        // The batch went past the row that fills the page. Read it again to get the cursor of that row.
        limit = batch.rows.indexOf(last) + 1;
        continue;
      }
      rows.push(...(withPayload ? visible : visible.map(({ payload: _payload, ...row }) => row)));
      scanned += batch.scan?.scanned ?? batch.rows.length;
      if (last !== undefined || batch.next === undefined || batch.rows.length < limit || scanned >= scanMax) {
        const isComplete = page.cursor === undefined && batch.next === undefined;
        const scan = { ...batch.scan, scanned, exhausted: batch.next === undefined };
        return { ...batch, rows, total: { value: rows.length, relation: isComplete ? 'exact' : 'atLeast' }, scan };
      }
      cursor = batch.next;
      limit = pageRowsMax;
    }
  }

  /** Counts the jobs that `browse` lists. */
  async count(filter: JobFilter, scanMax: number): Promise<Omit<SelectionPlan, 'asOf'>> {
    const states: Partial<Record<JobState, number>> = {};
    const queues = new Map<string, number>();
    const samples: string[] = [];
    let matched = 0;
    let scanned = 0;
    let cursor: string | undefined;
    do {
      const page = await this.browse(filter, { limit: pageRowsMax, ...(cursor === undefined ? {} : { cursor }) });
      for (const { id, state, queue } of page.rows) {
        states[state] = (states[state] ?? 0) + 1;
        queues.set(queue, (queues.get(queue) ?? 0) + 1);
        if (matched++ < PLAN_SAMPLES_MAX) samples.push(id);
      }
      scanned += page.scan?.scanned ?? 0;
      cursor = page.next;
    } while (cursor !== undefined && scanned < scanMax);
    const largest = [...queues].map(([queue, count]) => ({ queue, count })).sort((a, b) => b.count - a.count);
    const relation = cursor === undefined ? 'exact' : 'atLeast';
    return { matched: { value: matched, relation }, states, queues: largest.slice(0, planQueuesMax), samples };
  }

  async #visible(rows: readonly JobRow[], filter: JobFilter): Promise<readonly JobRow[]> {
    const visible: JobRow[] = [];
    // One at a time, because a check may read the whole job.
    for (const row of rows) if (await this.#rows.matches(row, filter)) visible.push(row);
    return visible;
  }
}
