import type { Clock, JobFilter, JobStore, JobsQuery, JobsResponse, Page, PageRequest } from '@holdfast/contract';
import { filtersByDuration } from '@holdfast/contract/internal';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import type { JobFilters } from '../checks/job-filters.js';
import type { SimilarNames } from '../checks/similar-names.js';
import { PREVIEWED_BYTES_MAX, type RedactedJobs } from '../redaction/redacted-jobs.js';
import { type TimedRow, timedRows } from '../search/duration-search.js';
import { slowestJobs } from '../search/slowest-jobs.js';
import { withSteps } from '../steps/step-progress.js';
import { withMemberRetention } from './member-retention.js';

export const PAGE_ROWS_DEFAULT = 50;
/** After this long, a search for the slowest jobs returns those that it has found so far. */
const SLOWEST_SCAN_MS = 250;

export interface JobListParts {
  readonly store: JobStore;
  /** The store, as `withFullSearch` returns it. Every filter runs on this one. */
  readonly searchable: JobStore;
  readonly filters: JobFilters;
  readonly redacted: RedactedJobs;
  readonly names: SimilarNames;
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
}

/** One page of redacted jobs. */
export async function listJobs(parts: JobListParts, query: JobsQuery): Promise<Omit<JobsResponse, 'serverTimeMs'>> {
  const { store, searchable, filters, redacted, names, clock } = parts;
  const { limit = PAGE_ROWS_DEFAULT, cursor, scanMax, preview = false, sort, ...wanted } = query;
  const filter = { ...(sort === 'slowest' && { durationMinMs: 0 }), ...(await filters.fromQuery(wanted)) };
  const page = {
    limit,
    ...(cursor === undefined ? {} : { cursor }),
    ...(scanMax === undefined ? {} : { scanMax }),
    ...(preview && searchable.capabilities.listsPayloads === true
      ? { withPayload: true, payloadBytesMax: PREVIEWED_BYTES_MAX }
      : {}),
  };
  const found = await (sort === 'slowest' ? slowest(parts, filter, page) : newest(parts, filter, page, preview));
  const warnings = found.rows.length === 0 && found.next === undefined ? await names.warnings(filter) : [];
  const rows = await redacted.rows(await withMemberRetention(store, found.rows, clock.now()), preview, filter);
  const shownRows = await withSteps(store, rows, (id, error) => redacted.errorLine(id, error));
  return { ...found, rows: shownRows, filter, ...(warnings.length > 0 && { warnings }) };
}

async function newest(
  { store, searchable }: JobListParts,
  filter: JobFilter,
  page: PageRequest,
  preview: boolean,
): Promise<Page<TimedRow>> {
  const found = await searchable.browse(filter, page);
  return preview || filtersByDuration(filter) ? { ...found, rows: await timedRows(store, found.rows, filter) } : found;
}

function slowest({ searchable, clock }: JobListParts, filter: JobFilter, page: PageRequest): Promise<Page<TimedRow>> {
  const untilMs = clock.monotonicMs() + SLOWEST_SCAN_MS;
  const bounded = { scanMax: STORE_LIMITS.pageScanMax, ...page };
  return slowestJobs(searchable, filter, bounded, () => clock.monotonicMs() >= untilMs);
}
