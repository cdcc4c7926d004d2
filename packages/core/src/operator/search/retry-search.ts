import type { JobFilter, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { errorKind, isRetryFingerprint, RETRY_FINGERPRINT_PREFIX, storeView } from '@holdfast/contract/internal';
import { countListed } from '../redaction/redacted-search.js';
import { isRetrying, mayHaveFailingSteps, readProgress, withStepErrors } from '../steps/step-progress.js';
import { HEADS_SCAN_MAX } from '../steps/step-search.js';
import { narrowedPage } from './narrowed-page.js';
import { browseRetries } from './unordered-retries.js';

/** Keeps each page quick, although it reads the error of every job that it passes. */
const ERRORS_SCAN_MAX = 5000;

/** Whether `withRetrySearch` is needed. */
export function needsRetrySearch({ upcoming, errorFingerprint }: JobFilter): boolean {
  return upcoming === true || isRetryFingerprint(errorFingerprint);
}

/**
 * The store, except that `browse` and `plan` apply `upcoming`, and the fingerprints of retrying jobs.
 * @param store a view that `withStepSearch` has returned
 */
export function withRetrySearch(store: JobStore): JobStore {
  const browse: JobStore['browse'] = (filter, page) => {
    const { errorFingerprint, ...others } = filter;
    if (filter.upcoming) return browseUpcoming(view, filter, page);
    if (!isRetryFingerprint(errorFingerprint)) return store.browse(filter, page);
    const narrow = async (rows: readonly JobRow[]): Promise<JobRow[]> => {
      const fingerprints = await retryFingerprints(store, rows);
      return rows.filter((_, index) => fingerprints[index] === errorFingerprint);
    };
    return narrowedPage((request) => browseRetries(store, others, request), narrow, page, ERRORS_SCAN_MAX);
  };
  const view: JobStore = storeView(store, {
    browse,
    async plan(jobs, options) {
      if ('ids' in jobs || !needsRetrySearch(jobs.all)) return store.plan(jobs, options);
      const { upcoming, state = 'scheduled', ...others } = jobs.all;
      // Stores count a whole state much faster than they list it.
      if (upcoming && state === 'scheduled' && !(await mayHaveRetries(store, others.queue)))
        return store.plan({ all: { ...others, state } }, options);
      const { asOf } = await store.plan({ all: { state } }, { scanMax: 1 });
      return { asOf, ...(await countListed(browse, jobs.all, options?.scanMax)) };
    },
  });
  return view;
}

async function browseUpcoming(store: JobStore, wanted: JobFilter, page: PageRequest): Promise<Page<JobRow>> {
  const { upcoming: _upcoming, ...filter } = wanted;
  const needsSteps = await mayHaveFailingSteps(store);
  const narrow = async (rows: readonly JobRow[]): Promise<JobRow[]> => {
    const unattempted = rows.filter((row) => row.state === 'scheduled' && !isRetrying(row));
    if (!needsSteps) return unattempted;
    const progress = await readProgress(store, unattempted);
    return unattempted.filter((row) => !isRetrying(row, progress.get(row.id)?.unfinished));
  };
  const read = (request: PageRequest) =>
    store.browse({ state: 'scheduled', ...filter }, { ...request, unattempted: true });
  return narrowedPage(read, narrow, page, needsSteps ? HEADS_SCAN_MAX : undefined);
}

async function mayHaveRetries(store: JobStore, queue: string | undefined): Promise<boolean> {
  const queues = await store.queues(queue === undefined ? undefined : [queue]);
  return queues.some(({ retrying }) => retrying > 0) || mayHaveFailingSteps(store);
}

/** For each row, the fingerprint of the error that a list shows for it. A row has no stack, so only its text counts. */
export async function retryFingerprints(store: JobStore, rows: readonly JobRow[]): Promise<string[]> {
  const shown = await withStepErrors(store, rows);
  return shown.map(({ lastError = { class: '', message: '' } }) => {
    const { fingerprint } = errorKind({ class: lastError.class, message: lastError.message });
    return RETRY_FINGERPRINT_PREFIX + fingerprint;
  });
}
