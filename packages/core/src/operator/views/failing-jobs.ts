import {
  type FailingJob,
  type JobDetail,
  type JobFilter,
  type JobId,
  type JobRow,
  type JobState,
  type JobStore,
  LogCorruptError,
  type Total,
} from '@holdfast/contract';
import { readPages, STORE_LIMITS, storeView } from '@holdfast/contract/internal';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { awaitsRetry } from '../../steps/storage/step-records.js';
import { endedRunsOf } from '../../worker/retries/failure-rows.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import { readProgress, type StepProgress } from '../steps/step-progress.js';
import { withStepSearch } from '../steps/step-search.js';

/** A caller that wants one failing job reads this many at a time. */
const JOBS_PER_READ_MIN = 20;
const SEARCH_PAGES_MAX = 5;
/** Most retries are scheduled at any moment, so the search among the other states is short. */
const STARTED_SCAN_MAX = 2000;

/** If its state is known, a job that has never run need not be read. */
interface Candidate {
  readonly id: JobId;
  readonly state?: JobState;
}

/** Finds the failing jobs that groups, schedules, flows and other jobs wait for. */
export class FailingJobs {
  readonly #store: JobStore;
  readonly #redacted: RedactedJobs;

  constructor(store: JobStore, redacted: RedactedJobs) {
    // One corrupt job must not fail a list. Its own page reports the error.
    const skipCorrupt = (error: unknown) => (error instanceof LogCorruptError ? undefined : Promise.reject(error));
    this.#store = storeView(store, { job: (id) => store.job(id).catch(skipCorrupt) });
    this.#redacted = redacted;
  }

  /** The first `limit` of the jobs that are failing. Their errors are not redacted until they have passed `shown`. */
  async among(jobs: readonly Candidate[], limit = jobs.length): Promise<Map<JobId, FailingJob>> {
    const found = new Map<JobId, FailingJob>();
    const perRead = Math.min(Math.max(limit, JOBS_PER_READ_MIN), STORE_LIMITS.pageRowsMax);
    for (const ids of chunksOf(await this.#started(jobs), perRead)) {
      const details: JobHistory[] = [];
      for await (const { payload: _payload, ...job } of jobDetails(this.#store, ids)) details.push(job);
      const progress = await readProgress(this.#store, details);
      for (const job of details) {
        const failing = failingJobOf(job, progress.get(job.id));
        if (failing !== undefined && found.set(job.id, failing).size === limit) return found;
      }
    }
    return found;
  }

  /** The field `failing` of a response, with its error redacted. */
  async shown(job: FailingJob | undefined): Promise<{ failing?: FailingJob }> {
    return job === undefined ? {} : { failing: { ...job, error: await this.#redacted.errorLine(job.id, job.error) } };
  }

  async first(jobs: readonly Candidate[]): Promise<{ failing?: FailingJob }> {
    const [job] = (await this.among(jobs, 1)).values();
    return this.shown(job);
  }

  /**
   * Finds candidates for `among` if there are too many jobs to read them all.
   * @returns `atLeast` if it may have missed jobs that are scheduled for a retry
   */
  async search(filter: JobFilter): Promise<{ rows: JobRow[]; relation: Total['relation'] }> {
    const rows: JobRow[] = [];
    let relation: Total['relation'] = 'exact';
    const searchable = withStepSearch(this.#store);
    for await (const page of readPages(
      (request) => searchable.browse({ ...filter, retrying: true }, request),
      SEARCH_PAGES_MAX,
    )) {
      relation = page.next === undefined ? 'exact' : 'atLeast';
      if (rows.push(...page.rows) >= STORE_LIMITS.pageRowsMax) return { rows, relation: 'atLeast' };
    }
    const short = { limit: STORE_LIMITS.pageRowsMax, scanMax: STARTED_SCAN_MAX };
    for (const started of [{ state: 'ready', attemptsMin: 1 }, { state: 'leased' }] as const)
      rows.push(...(await this.#store.browse({ ...filter, ...started }, short)).rows);
    return { rows, relation };
  }

  /** Leaves out the jobs that are known to have ended, or never to have started. */
  async #started(jobs: readonly Candidate[]): Promise<JobId[]> {
    const unfinished = jobs.filter(({ state }) => state === undefined || isUnfinished({ state }));
    const started: JobId[] = [];
    for (const chunk of chunksOf(unfinished, STORE_LIMITS.entriesMax)) {
      const attempts = await this.#store.lastAttempts(chunk.map(({ id }) => id));
      const mayHaveRun = ({ state = 'leased' }: Candidate, index: number) =>
        state === 'leased' || attempts[index]!.durationMs !== undefined;
      started.push(...chunk.filter(mayHaveRun).map(({ id }) => id));
    }
    return started;
  }
}

/** The field `retrying` of a response. */
export function retryingFlag(job: FailingJob | undefined): { retrying?: true } {
  return job?.state === 'scheduled' ? { retrying: true } : {};
}

type JobHistory = Omit<JobDetail, 'payload'>;

/** A job keeps failing while its retry is ready or running, so that the display does not change with every attempt. */
function failingJobOf(job: JobHistory, progress: StepProgress | undefined): FailingJob | undefined {
  const { id, name, state, attempts, attemptLog, runAtMs } = job;
  if (state !== 'scheduled' && state !== 'ready' && state !== 'leased') return undefined;
  const failing = { id, name, state, ...(state === 'scheduled' && { retryAtMs: runAtMs }) };
  const isReleased = endedRunsOf(job)[0]?.outcome === 'released';
  const step = progress?.unfinished.find(awaitsRetry);
  // A scheduled job that was not released waits for its own backoff, whatever its steps wait for.
  if (step?.error !== undefined && (isReleased || state !== 'scheduled'))
    return { ...failing, step: step.name, failures: step.failures!, error: step.error };
  // A job that went on to wait in a step has got past its earlier failures.
  if (progress !== undefined && isReleased) return undefined;
  const failures = attempts - Number(state === 'leased');
  const error = attemptLog.findLast((attempt) => attempt.error)?.error;
  return error && failures > 0
    ? { ...failing, failures, error: { class: error.class, message: error.message } }
    : undefined;
}
