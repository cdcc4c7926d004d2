import type { JobFilter, JobId, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { storeView, TextSearch } from '@holdfast/contract/internal';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import type { FailingStep } from '../../steps/storage/step-records.js';
import { countListed } from '../redaction/redacted-search.js';
import type { Redaction } from '../redaction/redaction.js';
import { searchableError } from '../redaction/searchable-text.js';
import { narrowedPage, searchPage } from '../search/narrowed-page.js';
import {
  isAtStep,
  isFailing,
  isRetrying,
  listedFailures,
  mayHaveFailingSteps,
  readFailingSteps,
  readProgress,
  type StepProgress,
} from './step-progress.js';

/** Followed by the id of the last job that was listed for the error of its step. */
const STEP_CURSOR = 'steps:';
/** Keeps each page quick, although it reads the head of every scheduled job that it passes. */
export const HEADS_SCAN_MAX = 2000;
/** Keeps each page quick, although it reads every job whose step has a matching error. */
const FAILURES_SCAN_MAX = 10_000;

/** The store, except that `browse` and `plan` apply `step` and `retrying`, and match `errorText` against steps too. */
export function withStepSearch(store: JobStore, redaction?: Redaction): JobStore {
  const browse: JobStore['browse'] = async (wanted, page) => {
    const { step, retrying, ...filter } = await simplified(store, wanted);
    const read = (request: PageRequest) => browseWithStepErrors(store, redaction, filter, request);
    if (step === undefined && !retrying) return read(page);
    const isMatch = (row: JobRow, progress: StepProgress | undefined): boolean =>
      (step === undefined || isAtStep(progress, step)) && (!retrying || isRetrying(row, progress?.unfinished));
    const narrow = async (rows: readonly JobRow[]): Promise<JobRow[]> => {
      const progress = await readProgress(store, rows);
      return rows.filter((row) => isMatch(row, progress.get(row.id)));
    };
    return narrowedPage(read, narrow, page, retrying ? HEADS_SCAN_MAX : undefined);
  };
  return storeView(store, {
    browse,
    async plan(jobs, options) {
      if ('ids' in jobs) return store.plan(jobs, options);
      const { step, retrying, ...all } = await simplified(store, jobs.all);
      const needsSteps =
        step !== undefined || retrying || (mayMatchStepErrors(all) && (await readFailingSteps(store, 1)).length > 0);
      if (!needsSteps) return store.plan({ all }, options);
      const { asOf } = await store.plan({ all }, { scanMax: 1 });
      return { asOf, ...(await countListed(browse, jobs.all, options?.scanMax)) };
    },
  });
}

/**
 * While no step is being retried, the store finds the retrying jobs on its own, which is much faster. Both forms have
 * `attemptsMin`, so that the store treats both as searches and a cursor stays valid when the form changes.
 */
async function simplified(store: JobStore, filter: JobFilter): Promise<JobFilter> {
  const { retrying, state = 'scheduled', attemptsMin = 0, ...others } = filter;
  if (!retrying || state !== 'scheduled') return filter;
  return {
    ...others,
    state,
    ...((await mayHaveFailingSteps(store)) ? { retrying, attemptsMin } : { attemptsMin: attemptsMin || 1 }),
  };
}

/** Lists the jobs that match only by the error of a step, and then those that the store finds. */
async function browseWithStepErrors(
  store: JobStore,
  redaction: Redaction | undefined,
  filter: JobFilter,
  page: PageRequest,
): Promise<Page<JobRow>> {
  const { cursor = STEP_CURSOR, ...first } = page;
  if (!mayMatchStepErrors(filter) || !cursor.startsWith(STEP_CURSOR)) return store.browse(filter, page);
  const { errorText = '', ...others } = filter;
  const search = new TextSearch(errorText);
  const { scanned, hits, hasMore } = await nextFailures(store, filter, search, cursor.slice(STEP_CURSOR.length));
  const rows: JobRow[] = [];
  for await (const job of jobDetails(store, [...hits.keys()])) {
    const { id } = job;
    const visible = hits
      .get(id)!
      .filter(({ error }) => !redaction || search.inError(searchableError(redaction.stepError(job, error), error)));
    if (visible.length === 0 || !isUnfinished(job)) continue;
    const progress = (await readProgress(store, [job])).get(id);
    if (!visible.some(({ step }) => isFailing(progress, step))) continue;
    const row = await findRow(store, { ...others, id }, first);
    if (row === undefined || (row.lastError && (await findRow(store, { ...filter, id }, first)))) continue;
    if (rows.push(row) === page.limit) return searchPage(rows, page, STEP_CURSOR + id, scanned.indexOf(id) + 1);
  }
  if (hasMore) return searchPage(rows, page, STEP_CURSOR + scanned.at(-1), scanned.length);
  const rest = await store.browse(filter, { ...first, limit: page.limit - rows.length });
  if (rows.length === 0 && page.cursor === undefined) return rest;
  return searchPage([...rows, ...rest.rows], page, rest.next, rest.scan?.scanned ?? 0);
}

interface Failures {
  readonly scanned: readonly JobId[];
  /** The steps of the scanned jobs whose stored errors match, in the order of `scanned`. */
  readonly hits: ReadonlyMap<JobId, readonly FailingStep[]>;
  readonly hasMore: boolean;
}

/** Scans the next jobs with failing steps. Which jobs those are does not depend on the hits, which may be hidden. */
async function nextFailures(store: JobStore, { id }: JobFilter, search: TextSearch, after: JobId): Promise<Failures> {
  const matches = new Map<JobId, FailingStep[]>();
  for await (const listed of listedFailures(store)) {
    for (const failure of listed.filter(({ jobId }) => jobId > after && jobId === (id ?? jobId))) {
      const steps = matches.getOrInsert(failure.jobId, []);
      if (search.inError(failure.error)) steps.push(failure);
    }
  }
  const scanned = [...matches.keys()].sort().slice(0, FAILURES_SCAN_MAX);
  const hits = scanned.map((jobId) => [jobId, matches.get(jobId)!] as const).filter(([, steps]) => steps.length > 0);
  return { scanned, hits: new Map(hits), hasMore: scanned.length < matches.size };
}

async function findRow(store: JobStore, filter: JobFilter, page: PageRequest): Promise<JobRow | undefined> {
  return (await store.browse(filter, page)).rows.find(({ id }) => id === filter.id);
}

function mayMatchStepErrors({ errorText, state = 'scheduled' }: JobFilter): boolean {
  return errorText !== undefined && isUnfinished({ state });
}
