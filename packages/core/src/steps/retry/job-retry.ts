import type {
  ActionOrigin,
  ActionOutcome,
  JobFilter,
  JobId,
  JobStore,
  JobsInState,
  NamedJobs,
  PlanRequest,
  RedriveOptions,
  RedriveOutcome,
  StaleCounts,
  StaleReason,
} from '@holdfast/contract';
import {
  checkBoolean,
  checkedActor,
  checkedSelection,
  generalStep,
  type RetryFindings,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { NO_OUTCOME, sumOfOutcomes } from '../../flows/flow-actions.js';
import { FEW_JOBS, JobDependencies } from '../../flows/job-dependencies.js';
import { stateOf } from '../../flows/storage/current-states.js';
import { matchingPages } from '../../job-files/matching-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { hasAnySteps } from '../read-heads.js';
import { countRetries } from './count-retries.js';
import { type BlockedJob, findBlockedJobs } from './final-failures.js';
import { resetSteps, stepsAfter, type UndoReset, withRestarted } from './reset-steps.js';
import { countByReason, StaleJobs } from './stale-jobs.js';

const SAMPLE_MAX = 10;
const LATER_STEPS_MAX = 100;
const CONCURRENT_RESETS = 20;

export interface RetryPreview extends RetryFindings {
  readonly eligible: number;
  readonly stale?: StaleCounts;
  /** The stale jobs, unless the retry includes them. */
  readonly skipped?: ReadonlySet<JobId>;
}

/** One retry of dead jobs. The application, the admin API, the CLI and the gateways all retry through this class. */
export class JobRetry {
  /** What is known of the jobs that have been previewed or retried so far. */
  readonly findings: { -readonly [Key in keyof RetryFindings]: RetryFindings[Key] } = {};
  readonly #store: JobStore;
  readonly #dependencies: JobDependencies;
  readonly #options: RedriveOptions;
  readonly #stale: StaleJobs;

  /** @throws InvalidArgumentError */
  constructor(store: JobStore, options: RedriveOptions = {}, stale = new StaleJobs(store)) {
    checkBoolean('includeStale', options.includeStale);
    checkBoolean('resetFailedStep', options.resetFailedStep);
    this.#store = store;
    this.#dependencies = new JobDependencies(store);
    this.#options = options;
    this.#stale = stale;
  }

  /** Changes nothing. @param dead The number of dead jobs in the selection. */
  async preview(jobs: PlanRequest, dead: number): Promise<RetryPreview> {
    if (dead === 0) return { eligible: 0 };
    const { includeStale } = this.#options;
    const mayBeStale = 'ids' in jobs ? !isOneJob(jobs) : await this.#stale.mayExistIn(jobs.all.queue);
    const stale = new Map<JobId, StaleReason>();
    for await (const ids of 'ids' in jobs ? [jobs.ids] : this.#pagesToInspect(jobs.all, mayBeStale)) {
      if (mayBeStale) for (const [id, reason] of await this.#stale.among(ids)) stale.set(id, reason);
      await this.#inspect(includeStale ? ids : ids.filter((id) => !stale.has(id)));
    }
    const found = { ...this.findings, ...(stale.size > 0 && { stale: countByReason(stale.values()) }) };
    if (includeStale) return { ...found, eligible: dead };
    return { ...found, eligible: Math.max(0, dead - stale.size), skipped: new Set(stale.keys()) };
  }

  /** Like `JobStore.redrive`, but skips stale jobs, and no job is retried before its dependencies. */
  async run(jobs: NamedJobs | { readonly all: JobsInState }, by: ActionOrigin): Promise<RedriveOutcome> {
    checkedSelection(jobs);
    checkedActor(by);
    let outcome = NO_OUTCOME;
    if (await this.#needsBatches(jobs)) {
      for await (const batch of this.runInBatches(jobs, by)) outcome = sumOfOutcomes(outcome, batch);
    } else if ('ids' in jobs) outcome = await this.runBatch(jobs, by, isOneJob(jobs));
    else {
      for await (const ids of this.#pagesToInspect(jobs.all)) await this.#prepare(ids, !this.#options.includeStale);
      outcome = await this.#store.redrive(jobs, by);
    }
    return { ...outcome, ...this.findings };
  }

  /** Lists the jobs first, to retry them in order. @param asOf That of their plan. */
  async *runInBatches(jobs: PlanRequest, by: ActionOrigin, asOf?: string): AsyncGenerator<ActionOutcome> {
    if ('ids' in jobs && isOneJob(jobs)) return yield this.runBatch(jobs, by, true);
    const all = await this.#dependencies.retryOrder(
      'ids' in jobs ? jobs : { filters: [{ ...jobs.all, state: 'dead' }] },
    );
    for (const ids of chunksOf(all, STORE_LIMITS.pieceJobsMax)) yield this.runBatch({ ids, ...(asOf && { asOf }) }, by);
  }

  /**
   * Retries jobs in the given order, with one call of the store.
   * @param isAlone Whether one job was selected on its own, which retries it even if it is stale.
   */
  async runBatch(jobs: NamedJobs, by: ActionOrigin, isAlone = false): Promise<ActionOutcome> {
    const { includeStale, resetFailedStep } = this.#options;
    const skipsStale = !includeStale && !isAlone;
    const stale = skipsStale ? await this.#stale.among(jobs.ids) : new Map<JobId, StaleReason>();
    const ids = jobs.ids.filter((id) => !stale.has(id));
    const skipped = { matched: stale.size, done: 0, skipped: countByReason(stale.values()) };
    if (ids.length === 0 && stale.size > 0) return skipped;
    const blocked = await this.#prepare(ids, skipsStale);
    // A store recognizes a job that is not alone by its `asOf`.
    const asOf = jobs.asOf ?? (ids.length === 1 && !isAlone ? (await this.#store.plan({ ids })).asOf : undefined);
    const selection: NamedJobs = { ids, ...(asOf && { asOf }), ...(includeStale && { includeSuperseded: true }) };
    const redrive = () => this.#store.redrive(selection, by);
    return sumOfOutcomes(await (resetFailedStep ? withResets(this.#store, blocked, redrive) : redrive()), skipped);
  }

  /** A store can retry any number of jobs in one call, but knows nothing of the options, stale jobs or dependencies. */
  async #needsBatches(jobs: PlanRequest): Promise<boolean> {
    if ('ids' in jobs && jobs.ids.length <= FEW_JOBS) return false;
    if (this.#options.resetFailedStep || (await this.#dependencies.needsRetryOrder())) return true;
    return 'all' in jobs && this.#stale.mayExistIn(jobs.all.queue);
  }

  /** Yields nothing if no job of the store has steps, unless some may be stale. */
  async *#pagesToInspect(filter: JobFilter, mayBeStale = false): AsyncGenerator<JobId[]> {
    if (!(mayBeStale || (await hasAnySteps(this.#store)))) return;
    const ids: JobId[] = [];
    for await (const rows of matchingPages(this.#store, { ...filter, state: 'dead' })) {
      ids.push(...rows.map(({ id }) => id));
      if (ids.length >= STORE_LIMITS.pieceJobsMax) yield ids.splice(0, STORE_LIMITS.pieceJobsMax);
    }
    if (ids.length > 0) yield ids;
  }

  async #prepare(ids: readonly JobId[], skipsStale: boolean): Promise<readonly BlockedJob[]> {
    const blocked = await this.#inspect(ids);
    // A failed write or a damaged head must not prevent the retry, which the job's history records too.
    await countRetries(this.#store, ids, skipsStale).catch(() => {});
    return blocked;
  }

  /** Adds to the findings. */
  async #inspect(ids: readonly JobId[]): Promise<readonly BlockedJob[]> {
    // A read that serves only a warning must not prevent the retry.
    const blocked = await findBlockedJobs(this.#store, ids).catch((error) =>
      this.#options.resetFailedStep ? Promise.reject(error) : [],
    );
    for (const job of blocked) this.#report(job);
    return blocked;
  }

  #report({ jobId, rethrown, ...job }: BlockedJob): void {
    const step = this.#options.resetFailedStep ? job.remainingStep : job.step;
    if (step !== undefined) {
      const { total = 0, sample = [] } = this.findings.finalFailures ?? {};
      this.findings.finalFailures = { total: total + 1, sample: [...sample, { jobId, step }].slice(0, SAMPLE_MAX) };
    }
    if (rethrown.length > 0) {
      const { total = 0, completedLater = [] } = this.findings.resettable ?? {};
      const later = rethrown.flatMap(({ steps, thrown }) => stepsAfter(steps, thrown).map(generalStep));
      const names = [...new Set([...completedLater, ...later])];
      this.findings.resettable = { total: total + 1, completedLater: names.slice(0, LATER_STEPS_MAX) };
    }
  }
}

/** A list of several ids is a bulk retry, and so is a filter that matches only one job. */
export function isOneJob(jobs: PlanRequest): boolean {
  return 'ids' in jobs && jobs.ids.length === 1;
}

/** Resets the rethrown failures before `redrive`, and restores those of the jobs that it does not retry. */
async function withResets(
  store: JobStore,
  jobs: readonly BlockedJob[],
  redrive: () => Promise<ActionOutcome>,
): Promise<ActionOutcome> {
  const undos: [selected: JobId, undo: UndoReset][] = [];
  const reset = async ({ jobId, rethrown }: BlockedJob): Promise<void> => {
    for (const job of rethrown) {
      const undo = await resetSteps(store, job, withRestarted(job.steps, job.thrown));
      if (undo !== undefined) undos.push([jobId, undo]);
    }
  };
  let outcome: ActionOutcome | undefined;
  try {
    for (const some of chunksOf(jobs, CONCURRENT_RESETS)) await Promise.all(some.map(reset));
    outcome = await redrive();
    return outcome;
  } finally {
    if (outcome === undefined || outcome.skipped.dead)
      for (const [id, undo] of undos) if ((await stateOf(store, id)) === 'dead') await undo();
  }
}
