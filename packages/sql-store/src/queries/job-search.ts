import type { JobFilter, JobRow } from '@holdfast/contract';
import {
  type IdRange,
  isSearch,
  matchesDuration,
  matchesRelations,
  payloadHas,
  realTime,
  TextSearch,
} from '@holdfast/contract/internal';
import { type FactColumns, factsOf } from '../rows/job-facts.js';
import type { RowReader } from '../rows/job-rows.js';
import { BATCH_ROWS, inBatches, numbersToRead, type SizedRow } from './batch-reads.js';
import type { SearchRow } from './query-statements.js';

/** While a search is quick, each `scan` statement examines more jobs than the last. */
export const SCAN = { growth: 4, jobsMax: 8000, quickMs: 50 };
/** A search for a single job often finds it among the newest few. */
const FIRST_ROWS = 10;

/** Reads up to `rows` jobs below a number, newest first. Returns fewer only when no more exist. */
export type Slice<Row = SearchRow> = (rows: number, below: number | null) => Promise<readonly Row[]>;

/** Reads the jobs that match the indexed conditions of a search. */
export interface SearchSource {
  readonly rows: Slice;
  /** Whether a row came without a payload that the search needs, because that is large. */
  lacksPayload(row: SearchRow): boolean;
  /** A faster form of `rows` that only says which jobs to read. */
  readonly scan: Slice<SizedRow> | undefined;
  /** Reads the rows of these jobs, with payloads of any size. */
  read(numbers: readonly number[]): Promise<readonly SearchRow[]>;
}

export interface SearchBounds {
  /** The maximum number of matches. */
  readonly limit: number;
  /** The maximum number of jobs to scan. */
  readonly scanMax: number;
  /** The time limit. At least one batch is always scanned. */
  readonly longestMs: number;
}

export interface Searched {
  readonly scanned: number;
  /** The last job scanned, if there may be more. */
  readonly next?: number;
}

/**
 * Scans jobs for conditions that no index covers, newest first. It reads in batches, so that claims are not held up
 * and few payloads are in memory.
 * @param found called with each match
 */
export async function searchJobs(
  source: SearchSource,
  matches: (row: SearchRow) => boolean,
  found: (row: SearchRow) => void,
  below: number | null,
  { limit, scanMax, longestMs }: SearchBounds,
): Promise<Searched> {
  const untilMs = realTime.monotonicMs() + longestMs;
  let count = 0;
  let scanned = 0;
  let cursor = below;
  for await (const { jobs, rows, isLast } of scanJobs(source, below, scanMax, limit)) {
    const matching = new Map(rows.filter(matches).map((row) => [row.number, row]));
    for (const { number } of jobs) {
      const row = matching.get(number);
      if (row !== undefined) {
        if (count++ === limit) return { scanned, ...nextOf(cursor) };
        found(row);
      }
      scanned++;
      cursor = number;
    }
    if (isLast) return { scanned };
    if (realTime.monotonicMs() > untilMs) break;
  }
  return { scanned, ...nextOf(cursor) };
}

interface ScannedJobs {
  readonly jobs: readonly { readonly number: number }[];
  /** Those of the jobs that may match. */
  readonly rows: readonly SearchRow[];
  /** Whether no older job exists. */
  readonly isLast: boolean;
}

async function* scanJobs(
  source: SearchSource,
  below: number | null,
  scanMax: number,
  limit: number,
): AsyncGenerator<ScannedJobs> {
  let { scan } = source;
  let [cursor, span] = [below, BATCH_ROWS];
  for (let left = scanMax; left > 0;) {
    const batch = left === scanMax && limit === 1 ? FIRST_ROWS : BATCH_ROWS;
    const [wanted, startedAtMs] = [Math.min(scan ? span : batch, left), realTime.monotonicMs()];
    left -= wanted;
    const listed = scan ? [] : [...(await source.rows(wanted, cursor))];
    const sizeOf = (row: SearchRow): SizedRow => ({
      number: row.number,
      bytes: source.lacksPayload(row) ? row.payload_size : null,
    });
    const sized = scan ? await scan(wanted, cursor) : listed.map(sizeOf);
    for (const jobs of inBatches(sized)) {
      const numbers = numbersToRead(jobs);
      const complete = listed.splice(0, jobs.length).filter((row) => !source.lacksPayload(row));
      const rows = numbers.length === 0 ? complete : [...complete, ...(await source.read(numbers))];
      yield { jobs, rows, isLast: sized.length < wanted && jobs.at(-1) === sized.at(-1) };
    }
    cursor = sized.at(-1)!.number;
    // A sieve that most jobs pass costs more than it saves.
    if (2 * numbersToRead(sized).length > sized.length) scan = undefined;
    if (realTime.monotonicMs() - startedAtMs < SCAN.quickMs) span = Math.min(span * SCAN.growth, SCAN.jobsMax);
  }
}

function nextOf(cursor: number | null) {
  return cursor === null ? {} : { next: cursor };
}

/** A slice over the jobs in these ranges, which are given highest first. */
export function sliceOfRanges<Row extends { readonly number: number }>(
  ranges: readonly IdRange[],
  sliceOf: (range: IdRange) => Slice<Row>,
): Slice<Row> {
  return async (wanted, below) => {
    const rows: Row[] = [];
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
  return (row) =>
    matchesDuration(row.duration_ms ?? undefined, filter) &&
    hasRelations(row, filter) &&
    plainMatches(rows.job(row), filter) &&
    textsMatch(row);
}

function hasRelations(row: SearchRow, filter: JobFilter): boolean {
  const meta = filter.schedule === undefined ? undefined : factsOf(row as FactColumns).meta;
  return matchesRelations(
    { noticeTag: row.notice_tag, meta, lastWorker: row.last_worker, dedupeKey: row.dedupe_key },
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
