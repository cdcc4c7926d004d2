import type { JobFilter, JobRow, JobStore, Page, PageRequest } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { TextSearch } from '@holdfast/contract/rules';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { countListed } from '../redaction/redacted-search.js';
import type { Redaction } from '../redaction/redaction.js';
import { narrowedPage, searchPage } from '../search/narrowed-page.js';
import {
  isAtStep,
  isRetrying,
  mayHaveFailingSteps,
  readFailingSteps,
  readProgress,
  type StepProgress,
} from './step-progress.js';

/** Followed by the id of the last job that was listed for the error of its step. */
const STEP_CURSOR = 'steps:';
/** Keeps each page quick, although it reads the head of every scheduled job that it passes. */
export const HEADS_SCAN_MAX = 2000;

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
      if ('ids' in jobs) return store.plan!(jobs, options);
      const { step, retrying, ...all } = await simplified(store, jobs.all);
      const needsSteps =
        step !== undefined || retrying || (mayMatchStepErrors(all) && (await readFailingSteps(store, 1)).length > 0);
      if (!needsSteps) return store.plan!({ all }, options);
      const { asOf } = await store.plan!({ all }, { scanMax: 1 });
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
  const failing = await readFailingSteps(store, Number.POSITIVE_INFINITY);
  const errors = new Map(
    failing.filter(({ error }) => search.inError(error)).map(({ jobId, error }) => [jobId, error]),
  );
  const ids = [...errors.keys()].filter((id) => id > cursor.slice(STEP_CURSOR.length) && id === (filter.id ?? id));
  const rows: JobRow[] = [];
  for (const id of ids.sort()) {
    const [row] = (await store.browse({ ...others, id }, first)).rows;
    if (row?.id !== id || search.inError(row.lastError)) continue;
    if (redaction && !search.inError(redaction.stepError(await store.job(id), errors.get(id)!))) continue;
    if (rows.push(row) === page.limit) return searchPage(rows, page, STEP_CURSOR + id, rows.length);
  }
  const rest = await store.browse(filter, { ...first, limit: page.limit - rows.length });
  if (rows.length === 0 && page.cursor === undefined) return rest;
  return searchPage([...rows, ...rest.rows], page, rest.next, rest.scan?.scanned ?? 0);
}

function mayMatchStepErrors({ errorText, state = 'scheduled' }: JobFilter): boolean {
  return errorText !== undefined && isUnfinished({ state });
}
