import {
  CursorInvalidError,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobStore,
  type Page,
  type PageRequest,
} from '@holdfast/contract';
import { compareIds, isSearch, listsPayload, STORE_LIMITS, storeView } from '@holdfast/contract/internal';
import { jobDetails, rowOf } from '../../job-files/matching-jobs.js';
import {
  hasRestartedSince,
  type OperationJobs,
  readOperationJobs,
  versionOfOperationJobs,
} from '../bulk/operation-jobs.js';
import { hasUnrecordedJobs } from '../bulk/operation-storage.js';
import { OperatorError } from '../operator-error.js';
import { countListed } from '../redaction/redacted-search.js';
import { narrowedPage, searchPage } from './narrowed-page.js';

/** Followed by the id of the last job that was scanned. */
const CURSOR = 'operation:';
const JOBS_PER_READ = 50_000;
/** Keeps each page quick, although it reads every job that has the right state. */
const DETAILS_MAX = 2000;

interface RecordedJobs {
  readonly version: string;
  readonly jobs: OperationJobs;
  readonly newestFirst: readonly JobId[];
}

/** The store, except that `browse` and `plan` apply `operation`. */
export function withOperationSearch(store: JobStore): JobStore {
  const recordedJobs = recordedJobsReader(store);
  const browse: JobStore['browse'] = async ({ operation, ...filter }, page) => {
    if (operation === undefined) return store.browse(filter, page);
    const recorded = await recordedJobs(operation);
    if (!isSearch(filter)) return browseRecorded(store, recorded, filter, page);
    const narrow = (rows: readonly JobRow[]) => rowsOfOperation(store, recorded.jobs, rows);
    return narrowedPage((request) => store.browse(filter, request), narrow, page);
  };
  return storeView(store, {
    browse,
    async plan(jobs, options) {
      if ('ids' in jobs || jobs.all.operation === undefined) return store.plan(jobs, options);
      const { asOf } = await store.plan({ all: { state: 'leased' } }, { scanMax: 1 });
      return { asOf, ...(await countListed(browse, jobs.all, options?.scanMax)) };
    },
  });
}

/** The pages of a search share one read, unless the operation changes more jobs in between. */
function recordedJobsReader(store: JobStore): (operation: string) => Promise<RecordedJobs> {
  let latest: WeakRef<RecordedJobs> | undefined;
  return async (operation) => {
    const version = await versionOfOperationJobs(store, operation);
    if (version === undefined || (await hasUnrecordedJobs(store, operation))) throw noRecordedJobs(operation);
    const known = latest?.deref();
    if (known?.version === version) return known;
    const jobs: OperationJobs = new Map();
    for (let [more, after]: [boolean, string?] = [true]; more;) {
      const page = await readOperationJobs(store, operation, JOBS_PER_READ, after);
      for (const [id, retriedAtMs] of page.jobs) jobs.set(id, retriedAtMs);
      ({ more, after } = page);
    }
    const recorded = { version, jobs, newestFirst: [...jobs.keys()].sort(compareIds).reverse() };
    latest = new WeakRef(recorded);
    return recorded;
  };
}

/** Reads only the operation's jobs, so the size of the store does not matter. */
async function browseRecorded(
  store: JobStore,
  { jobs, newestFirst: ids }: RecordedJobs,
  { state, queue, name }: JobFilter,
  page: PageRequest,
): Promise<Page<JobRow>> {
  const { cursor, limit, scanMax = STORE_LIMITS.pageScanDefault } = page;
  const start = cursor === undefined ? 0 : ids.indexOf(cursor.slice(CURSOR.length)) + 1;
  if (cursor !== undefined && start === 0) throw new CursorInvalidError();
  const end = Math.min(ids.length, start + scanMax);
  const rows: JobRow[] = [];
  const pageUpTo = (next: number) =>
    searchPage(rows, page, next < ids.length ? CURSOR + ids[next - 1] : undefined, next - start, ids.length);
  let [from, details] = [start, 0];
  while (from < end && details < DETAILS_MAX) {
    const scanned = ids.slice(from, Math.min(end, from + STORE_LIMITS.entriesMax));
    const states = await store.jobStates(scanned);
    const candidates = scanned.filter((_, index) => (state ? states[index] === state : states[index] !== 'missing'));
    for await (const job of jobDetails(store, candidates)) {
      const isMatch =
        job.state === (state ?? job.state) && job.queue === (queue ?? job.queue) && job.name === (name ?? job.name);
      if (!isMatch || hasRestartedSince(jobs.get(job.id), job)) continue;
      // The search goes on to the next match, so that a page with all the jobs is the last one.
      if (rows.length === limit) return pageUpTo(from + scanned.indexOf(job.id));
      rows.push({ ...rowOf(job), ...(listsPayload(page, job.payloadBytes) && { payload: job.payload }) });
    }
    from += scanned.length;
    details += candidates.length;
  }
  return pageUpTo(from);
}

async function rowsOfOperation(store: JobStore, jobs: OperationJobs, rows: readonly JobRow[]): Promise<JobRow[]> {
  const retried = rows.map(({ id }) => id).filter((id) => jobs.get(id) !== undefined);
  const restarted = new Set<JobId>();
  for await (const job of jobDetails(store, retried))
    if (hasRestartedSince(jobs.get(job.id), job)) restarted.add(job.id);
  return rows.filter(({ id }) => jobs.has(id) && !restarted.has(id));
}

function noRecordedJobs(operation: string): OperatorError {
  const problem = `The jobs of the operation ${JSON.stringify(operation)} are not recorded, or not all of them.`;
  const advice = 'The Activity page has a link for each operation whose jobs can be listed.';
  return new OperatorError('FILTER_INVALID', `${problem} ${advice}`, 'operation');
}
