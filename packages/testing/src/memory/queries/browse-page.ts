import { CursorInvalidError, type JobFilter, type JobRow, type Page, type PageRequest } from '@holdfast/contract';
import { listsPayload } from '@holdfast/contract/internal';
import { isSearch, STORE_LIMITS } from '@holdfast/contract/rules';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';
import { jobMatches, matchesScope } from './job-matches.js';
import { copyOf, toRow } from './job-rows.js';

/** The jobs of one page, and the progress of the scan. */
export interface FoundJobs {
  readonly jobs: readonly MemoryJob[];
  /** The cursor of the next page. */
  readonly next: string | undefined;
  readonly scanned: number;
}

/**
 * Returns one page of matching jobs, newest first. The cursor is the id of the last job scanned.
 * @throws CursorInvalidError
 */
export function browsePage(table: JobTable, filter: JobFilter, page: PageRequest, monotonicMs: number): Page<JobRow> {
  const { jobs, tag } = table;
  const { id = '' } = filter;
  const named = jobs.find((job) => job.id === id);
  const found = findJobs(named ? [named] : jobs.filter((job) => job.id.startsWith(id)), filter, page, tag);
  const isComplete = found.next === undefined && page.cursor === undefined;
  const rows = found.jobs.map((job) => {
    const row = toRow(table, job, monotonicMs);
    return listsPayload(page, row.payloadBytes) ? { ...row, payload: copyOf(job.payload) } : row;
  });
  const candidates = jobs.filter((job) => matchesScope(job, filter)).length;
  const next = found.next === undefined ? {} : { next: found.next };
  if (isSearch(filter)) {
    const total = { value: rows.length, relation: isComplete ? ('exact' as const) : ('atLeast' as const) };
    const exhausted = found.next === undefined;
    return { rows, ...next, total, scan: { scanned: found.scanned, exhausted, ...(exhausted ? {} : { candidates }) } };
  }
  return { rows, ...next, total: { value: candidates, relation: 'exact' } };
}

/** @throws CursorInvalidError */
export function findJobs(
  jobs: readonly MemoryJob[],
  filter: JobFilter,
  { limit, cursor, scanMax = STORE_LIMITS.pageScanDefault }: PageRequest,
  tag: string,
): FoundJobs {
  const below = cursor === undefined ? Number.POSITIVE_INFINITY : numberOf(cursor, tag);
  const rest = jobs.filter((job) => job.number < below && matchesScope(job, filter)).toReversed();
  const found: MemoryJob[] = [];
  let last: string | undefined;
  let scanned = 0;
  for (const job of rest) {
    const matches = jobMatches(job, filter);
    if ((matches && found.length === limit) || (isSearch(filter) && scanned === scanMax)) {
      return { jobs: found, next: last, scanned };
    }
    scanned++;
    last = job.id;
    if (matches) found.push(job);
  }
  return { jobs: found, next: undefined, scanned };
}

/** Parses the job number from a cursor, which still marks the position if that job has been deleted. */
function numberOf(cursor: string, tag: string): number {
  const [, number] = cursor.match(/^(?:[a-z0-9]+)-([1-9][0-9]*)$/) ?? [];
  if (number === undefined || !cursor.startsWith(`${tag}-`)) throw new CursorInvalidError();
  return Number(number);
}
