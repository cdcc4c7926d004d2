import type { Clock, JobFilter, JobStore, JobsQuery, JobsResponse, Page } from '@holdfast/contract';
import { filtersByDuration, STORE_LIMITS } from '@holdfast/contract/internal';
import { type DuePosition, parseDuePosition } from '@holdfast/contract/internal/filter';
import type { JobFilters } from '../checks/job-filters.js';
import type { SimilarNames } from '../checks/similar-names.js';
import { OperatorError } from '../operator-error.js';
import { PREVIEWED_BYTES_MAX, type RedactedJobs } from '../redaction/redacted-jobs.js';
import type { Redaction } from '../redaction/redaction.js';
import { type BoundedSearch, boundedSearch } from '../search/bounded-search.js';
import { type DueRequest, dueJobs } from '../search/due-jobs.js';
import { type TimedRow, timedRows } from '../search/duration-search.js';
import { slowestJobs } from '../search/slowest-jobs.js';
import { withSteps } from '../steps/step-progress.js';
import { withMemberRetention } from './member-retention.js';

export const PAGE_ROWS_DEFAULT = 50;

type Sort = NonNullable<JobsQuery['sort']>;

const IMPLIED_BY_SORT: Readonly<Record<Sort, JobFilter>> = {
  newest: {},
  slowest: { durationMinMs: 0 },
  due: { state: 'scheduled' },
};

export interface JobListParts {
  readonly store: JobStore;
  /** The store, as `withFullSearch` returns it, for reading all jobs that match. */
  readonly searchable: JobStore;
  readonly redaction: Redaction;
  readonly filters: JobFilters;
  readonly redacted: RedactedJobs;
  readonly names: SimilarNames;
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
}

/** One page of redacted jobs. */
export async function listJobs(
  parts: JobListParts,
  query: JobsQuery,
  signal?: AbortSignal,
): Promise<Omit<JobsResponse, 'serverTimeMs'>> {
  const { store, filters, names, clock } = parts;
  const { limit = PAGE_ROWS_DEFAULT, cursor, scanMax, preview = false, sort = 'newest', dueAfter, ...wanted } = query;
  const filter = { ...IMPLIED_BY_SORT[sort], ...(await filters.fromQuery(wanted)) };
  const page = {
    limit,
    ...(cursor === undefined ? {} : { cursor }),
    ...(sort !== 'newest' && { scanMax: STORE_LIMITS.pageScanMax }),
    ...(scanMax === undefined ? {} : { scanMax }),
    ...(dueAfter !== undefined && { after: duePositionOf(dueAfter, sort) }),
    ...(preview ? { withPayload: true, payloadBytesMax: PREVIEWED_BYTES_MAX } : {}),
  };
  const found = await findJobs(parts, boundedSearch(parts, filter, signal), filter, sort, page, preview);
  const warnings = found.rows.length === 0 && found.next === undefined ? await names.warnings(filter) : [];
  const rows = await shownRows(parts, await withMemberRetention(store, found.rows, clock.now()), preview, filter);
  return { ...found, rows, filter, ...(warnings.length > 0 && { warnings }) };
}

function duePositionOf(dueAfter: string, sort: Sort): DuePosition {
  const position = parseDuePosition(dueAfter);
  if (position !== undefined && sort === 'due') return position;
  const detail =
    position === undefined
      ? `dueAfter must be a job's runAtMs and id, joined by a colon, but received ${JSON.stringify(dueAfter)}.`
      : `dueAfter requires sort=due, but the order is ${sort}.`;
  throw new OperatorError('FILTER_INVALID', detail, 'dueAfter');
}

async function findJobs(
  { store, clock }: JobListParts,
  { searchable, isOver }: BoundedSearch,
  filter: JobFilter,
  sort: Sort,
  page: DueRequest,
  preview: boolean,
): Promise<Page<TimedRow>> {
  if (sort === 'slowest') return slowestJobs(searchable, filter, page, clock.now(), isOver);
  const found = await (sort === 'due' ? dueJobs(searchable, filter, page, isOver) : searchable.browse(filter, page));
  return preview || filtersByDuration(filter) ? { ...found, rows: await timedRows(store, found.rows, filter) } : found;
}

export async function shownRows(
  { store, redacted }: JobListParts,
  rows: readonly TimedRow[],
  preview = false,
  filter: JobFilter = {},
): Promise<JobsResponse['rows']> {
  return withSteps(store, await redacted.rows(rows, preview, filter), (id, error) => redacted.errorLine(id, error));
}
