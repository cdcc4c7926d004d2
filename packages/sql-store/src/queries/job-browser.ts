import type { JobFilter, JobRow, JobState, Page, PageRequest, Payload } from '@holdfast/contract';
import {
  filtersByDuration,
  type IdMatch,
  isSearch,
  STORE_LIMITS as LIMITS,
  listsPayload,
} from '@holdfast/contract/internal';
import { locate } from '../leases/settlement.js';
import type { QueueRegistry } from '../queue-registry.js';
import { payloadOf } from '../rows/columns.js';
import type { JobIds } from '../rows/job-ids.js';
import type { RowReader } from '../rows/job-rows.js';
import type { SqlDatabase } from '../statements.js';
import { type DueRow, SMALL_PAYLOAD_BYTES_MAX } from './batch-reads.js';
import {
  rowMatcher,
  type SearchBounds,
  type Searched,
  type SearchSource,
  type Slice,
  searchJobs,
  sliceOfRanges,
} from './job-search.js';
import type { JobScope, SearchRow } from './query-statements.js';
import { type ScheduledSearch, scheduledSearchOf, searchScheduled } from './scheduled-search.js';
import { sieveOf } from './sieve.js';

/** Counting stops at this many matches. */
const COUNTED_MAX = 10_000;
/** After this long, a search returns the rows it has found so far. */
const PAGE_MS_MAX = 250;

type SliceOf<Row> = (scope: JobScope) => Slice<Row>;

export interface JobBrowserParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly rows: RowReader;
  readonly isView?: boolean | undefined;
}

/** Lists and searches jobs, newest first. */
export class JobBrowser {
  readonly #parts: JobBrowserParts;

  constructor(parts: JobBrowserParts) {
    this.#parts = parts;
  }

  async browse(filter: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
    const below = page.cursor === undefined ? null : this.#parts.jobIds.cursor(page.cursor);
    const scope = await this.#parts.queues.scopeOf(filter);
    if (scope === undefined) {
      const total = { value: 0, relation: 'exact' } as const;
      return { rows: [], total, ...(isSearch(filter) ? { scan: { scanned: 0, exhausted: true } } : {}) };
    }
    const examples = examplesOf(filter, page);
    if (examples !== undefined) {
      const listed = await this.#list(filter, { ...scope, examples }, below, page);
      return { ...listed, total: { value: listed.rows.length, relation: 'atLeast' } };
    }
    const scheduled = scheduledSearchOf(filter, page);
    if (scheduled !== undefined) return this.#searchScheduled(scheduled, scope, below, page);
    if (isSearch(filter)) return this.#search(filter, scope, below, page);
    const [listed, [counted]] = await Promise.all([
      this.#list(filter, scope, below, page),
      this.#parts.database.run('count', [scope, COUNTED_MAX + 1]),
    ]);
    const count = counted?.count ?? 0;
    return {
      ...listed,
      total: { value: Math.min(count, COUNTED_MAX), relation: count > COUNTED_MAX ? 'atLeast' : 'exact' },
    };
  }

  async #list(
    filter: JobFilter,
    scope: JobScope,
    below: number | null,
    page: PageRequest,
  ): Promise<Omit<Page<JobRow>, 'total'>> {
    const rows = await this.#rowsOf(filter, page, page.payloadBytesMax)(scope)(page.limit + 1, below);
    const shown = await this.#shown(rows.slice(0, page.limit), page);
    const next = rows.length > page.limit ? shown.at(-1)?.id : undefined;
    return { rows: shown, ...(next === undefined ? {} : { next }) };
  }

  /** Visits the jobs that match the filter, have not changed since the snapshot, and are numbered below `below`. */
  async find(
    filter: JobFilter,
    snapshot: string,
    below: number | null,
    bounds: SearchBounds,
    found: (row: SearchRow) => void,
  ): Promise<Searched> {
    const scope = await this.#scopeOf(filter, snapshot);
    if (scope === undefined) return { scanned: 0 };
    return searchJobs(this.#source(filter, scope), rowMatcher(filter, this.#parts.rows), found, below, bounds);
  }

  /** Returns all matching job numbers in enqueue order. The filter must not need a search. */
  async numbers(filter: JobFilter & { readonly state: JobState }, snapshot: string): Promise<number[]> {
    const scope = await this.#scopeOf(filter, snapshot);
    if (scope === undefined) return [];
    const rows = await this.#parts.database.run('numbers', [{ ...scope, state: filter.state }]);
    return rows.map(({ number }) => number);
  }

  /** Counts unchanged jobs by state and queue. Apart from its error fingerprint, the filter must not need a search. */
  async count(
    filter: JobFilter,
    snapshot: string,
    states: readonly JobState[],
  ): Promise<{ readonly state: JobState; readonly queue: string; readonly count: number }[]> {
    const scope = await this.#scopeOf(filter, snapshot);
    if (scope === undefined) return [];
    const counts = states.map(async (state) => {
      const rows = await this.#parts.database.run('countByQueue', [{ ...scope, state }]);
      return rows.map(({ queue, count }) => ({ state, queue, count }));
    });
    return (await Promise.all(counts)).flat();
  }

  async #search(filter: JobFilter, scope: JobScope, below: number | null, page: PageRequest): Promise<Page<JobRow>> {
    const found: SearchRow[] = [];
    const searched = await searchJobs(
      this.#source(filter, scope, page, await this.#idMatch(filter)),
      rowMatcher(filter, this.#parts.rows),
      // A payload that was only read for the search must not outlive its batch.
      (row) =>
        found.push(listsPayload(page, row.payload_size) ? row : { ...row, payload_text: null, payload_bytes: null }),
      below,
      boundsOf(page),
    );
    return this.#searchPage(found, searched, scope, page);
  }

  async #searchScheduled(
    search: ScheduledSearch,
    scope: JobScope,
    below: number | null,
    page: PageRequest,
  ): Promise<Page<JobRow>> {
    const read: Slice<DueRow> = (rows, from) => this.#parts.database.batchReads.dueTimes(scope, from, rows);
    const { numbers: among, ...searched } = await searchScheduled(read, search, below, boundsOf(page));
    const rowsOf = this.#rowsOf({}, page, page.payloadBytesMax)({ ...scope, among });
    const found = among.length === 0 ? [] : await rowsOf(among.length, null);
    // A job may have run between the two statements.
    return this.#searchPage(found.filter(search.matches), searched, scope, page, !search.dueFirst);
  }

  /** @param hasAllMatches Whether `found` has every match among the scanned jobs. */
  async #searchPage(
    found: readonly SearchRow[],
    { next, scanned }: Searched,
    scope: JobScope,
    page: PageRequest,
    hasAllMatches = true,
  ): Promise<Page<JobRow>> {
    const exhausted = next === undefined;
    const isExact = hasAllMatches && exhausted && page.cursor === undefined;
    return {
      rows: await this.#shown(found, page),
      ...(next === undefined ? {} : { next: this.#parts.jobIds.id(next) }),
      total: { value: found.length, relation: isExact ? 'exact' : 'atLeast' },
      scan: { scanned, exhausted, ...(exhausted ? {} : { candidates: await this.#candidates(scope) }) },
    };
  }

  /** Reads the rows of jobs, with only the optional columns that the filter and the page use. */
  #rowsOf(filter: JobFilter, page: PageRequest | undefined, bytesMax: number | undefined): SliceOf<SearchRow> {
    const isListed = page?.withPayload === true;
    const withText = isListed || searchesPayloads(filter);
    const withRelations = (filter.schedule ?? filter.worker ?? filter.key) !== undefined;
    const duration = filtersByDuration(filter) && { withDuration: true };
    return (scope) => (rows, below) =>
      this.#parts.database.run('page', [
        { ...scope, ...duration },
        below,
        rows,
        withText,
        isListed,
        withRelations,
        bytesMax,
      ]);
  }

  #source(filter: JobFilter, scope: JobScope, page?: PageRequest, idMatch: IdMatch = 'whole'): SearchSource {
    const { database, jobIds } = this.#parts;
    const [reads, sieve] = [database.batchReads, sieveOf(filter)];
    const withId = <Row extends { readonly number: number }>(sliceOf: SliceOf<Row>): Slice<Row> =>
      filter.id === undefined
        ? sliceOf(scope)
        : sliceOfRanges(jobIds.ranges(filter.id, idMatch), (numbers) => sliceOf({ ...scope, numbers }));
    return {
      rows: withId(this.#rowsOf(filter, page, SMALL_PAYLOAD_BYTES_MAX)),
      lacksPayload: ({ payload_size: size }) =>
        size > SMALL_PAYLOAD_BYTES_MAX &&
        (searchesPayloads(filter) || (page !== undefined && listsPayload(page, size))),
      scan: sieve && withId((where) => (rows, below) => reads.scan(where, below, rows, sieve)),
      read: (among) => this.#rowsOf(filter, page, undefined)({ ...scope, among })(among.length, null),
    };
  }

  async #idMatch({ id = '' }: JobFilter): Promise<IdMatch> {
    const { database, jobIds } = this.#parts;
    const located = await locate(database, [{ number: jobIds.number(id) }]);
    return located.size === 0 ? 'prefix' : 'whole';
  }

  /** Estimates how many jobs a search has to scan. The ledger ignores job names, so this is an upper bound. */
  async #candidates({ queueId, state, errorFingerprint }: JobScope): Promise<number> {
    const wanted = state ?? (errorFingerprint === undefined ? undefined : 'dead');
    const [row] = await this.#parts.database.run('plannedCounts', [queueId ?? null]);
    const counts = (row?.counts ?? []).filter(([, counted]) => wanted === undefined || counted === wanted);
    return counts.reduce((sum, [, , count]) => sum + count, 0);
  }

  async #shown(found: readonly SearchRow[], page: PageRequest): Promise<JobRow[]> {
    const shown: JobRow[] = [];
    for (const row of found) {
      const payload = listsPayload(page, row.payload_size) ? await this.#payloadOf(row) : undefined;
      shown.push({ ...this.#parts.rows.job(row), ...(payload === undefined ? {} : { payload }) });
    }
    return shown;
  }

  async #payloadOf({ number, payload_text = null, payload_bytes }: SearchRow): Promise<Payload | undefined> {
    if (payload_text !== null || payload_bytes !== undefined) return payloadOf(payload_text, payload_bytes ?? null);
    // The `page` statement of a third-party dialect may ignore `withBytes`.
    const [detail] = await this.#parts.database.run('detail', [number]);
    return detail && payloadOf(detail.payload_text, detail.payload_bytes);
  }

  /** The indexed part of the filter, or `undefined` if nothing can match. */
  async #scopeOf(filter: JobFilter, snapshot: string): Promise<JobScope | undefined> {
    const scope = await this.#parts.queues.scopeOf(filter);
    // A view applies no plan, and cannot reset the transaction numbers of jobs that were restored from another server.
    return scope && !this.#parts.isView ? { ...scope, since: snapshot } : scope;
  }
}

function boundsOf({ limit, scanMax = LIMITS.pageScanDefault }: PageRequest): SearchBounds {
  return { limit, scanMax, longestMs: PAGE_MS_MAX };
}

/** The conditions of a search for examples, if one statement can evaluate all of them. */
function examplesOf(
  filter: JobFilter,
  { examples, scanMax = LIMITS.pageScanDefault }: PageRequest,
): JobScope['examples'] {
  const { queue, state, attemptsMin = 0, enqueuedBeforeMs = Number.MAX_SAFE_INTEGER, ...others } = filter;
  if (!examples || !queue || !state || Object.keys(others).length > 0) return undefined;
  const { dueByMs = Number.MAX_SAFE_INTEGER, exceptGroups = [] } = examples;
  return { scanMax, exceptGroups, dueByMs, attemptsMin, enqueuedBeforeMs };
}

function searchesPayloads({ payload, text }: JobFilter): boolean {
  return payload !== undefined || text !== undefined;
}
