import type { JobFilter, JobRow } from '@holdfast/contract';
import { matchesRelations, realTime } from '@holdfast/contract/internal';
import { type IdRange, isSearch, payloadHas, TextSearch } from '@holdfast/contract/rules';
import { headersOf, type RowReader } from '../rows/job-rows.js';
import type { SearchRow } from './query-statements.js';

/** Rows per query. */
const SLICE_ROWS = 500;

/** Reads up to `rows` jobs below a number, newest first. Returns fewer only when no more exist. */
export type Slice = (rows: number, below: number | null) => Promise<readonly SearchRow[]>;

export interface SearchBounds {
  /** The maximum number of matches. */
  readonly limit: number;
  /** The maximum number of jobs to scan. */
  readonly scanMax: number;
  /** The time limit. At least one slice is always scanned. */
  readonly longestMs: number;
}

export interface Searched {
  readonly scanned: number;
  /** The last job scanned, if there may be more. */
  readonly next?: number;
}

/**
 * Scans jobs for conditions that no index covers, newest first. It reads in slices, so that claims are not held up.
 * @param slice reads the jobs that match the indexed conditions
 * @param found called with each match
 */
export async function searchJobs(
  slice: Slice,
  matches: (row: SearchRow) => boolean,
  found: (row: SearchRow) => void,
  below: number | null,
  { limit, scanMax, longestMs }: SearchBounds,
): Promise<Searched> {
  const untilMs = realTime.monotonicMs() + longestMs;
  let count = 0;
  let scanned = 0;
  let cursor = below;
  for (;;) {
    const wanted = Math.min(SLICE_ROWS, scanMax - scanned);
    const scannedRows = await slice(wanted, cursor);
    for (const row of scannedRows) {
      const isFound = matches(row);
      if (isFound && count === limit) return { scanned, ...nextOf(cursor) };
      scanned++;
      cursor = row.number;
      if (!isFound) continue;
      count++;
      found(row);
    }
    if (scannedRows.length < wanted) return { scanned };
    if (scanned >= scanMax || realTime.monotonicMs() > untilMs) return { scanned, ...nextOf(cursor) };
  }
}

function nextOf(cursor: number | null) {
  return cursor === null ? {} : { next: cursor };
}

/** A slice over the jobs in these ranges, which are given highest first. */
export function sliceOfRanges(ranges: readonly IdRange[], sliceOf: (range: IdRange) => Slice): Slice {
  return async (wanted, below) => {
    const rows: SearchRow[] = [];
    for (const range of ranges) {
      const top = Math.min(range.below, below ?? range.below);
      if (top <= range.from || rows.length === wanted) continue;
      const found = await sliceOf(range)(wanted - rows.length, top);
      rows.push(...found.filter(({ number }) => number >= range.from));
    }
    return rows;
  };
}

/** Returns a predicate for the conditions that no index covers. */
export function rowMatcher(filter: JobFilter, rows: RowReader): (row: SearchRow) => boolean {
  if (!isSearch(filter)) return () => true;
  const textsMatch = textMatcher(filter);
  return (row) => hasRelations(row, filter) && plainMatches(rows.job(row), filter) && textsMatch(row);
}

function hasRelations(row: SearchRow, filter: JobFilter): boolean {
  const headers = row.headers ? headersOf(row.headers) : undefined;
  return matchesRelations(
    { noticeTag: row.notice_tag, headers, lastWorker: row.last_worker, dedupeKey: row.dedupe_key },
    filter,
  );
}

function textMatcher({ errorText, text, payload: field }: JobFilter): (row: SearchRow) => boolean {
  const errorSearch = errorText === undefined ? undefined : new TextSearch(errorText);
  const textSearch = text === undefined ? undefined : new TextSearch(text);
  return ({ name, payload_text, error_class, error_message }) => {
    const payload = payload_text ?? '';
    const lastError = error_class === null ? undefined : { class: error_class, message: error_message ?? '' };
    return (
      (errorSearch?.inError(lastError) ?? true) &&
      (textSearch?.inJob({ name, payload, lastError }) ?? true) &&
      (field === undefined || payloadHas(payload, field))
    );
  };
}

function plainMatches(row: JobRow, filter: JobFilter): boolean {
  const { enqueuedFromMs = 0, enqueuedBeforeMs = Number.POSITIVE_INFINITY } = filter;
  const { updatedFromMs = 0, updatedBeforeMs = Number.POSITIVE_INFINITY } = filter;
  return (
    row.attempts >= (filter.attemptsMin ?? 0) &&
    row.enqueuedAtMs >= enqueuedFromMs &&
    row.enqueuedAtMs < enqueuedBeforeMs &&
    row.updatedAtMs >= updatedFromMs &&
    row.updatedAtMs < updatedBeforeMs &&
    (filter.group === undefined || row.group === filter.group) &&
    (filter.errorClass === undefined || row.lastError?.class === filter.errorClass)
  );
}
