import type {
  ActionOrigin,
  ActionOutcome,
  BlockReason,
  JobFilter,
  JobId,
  JobStore,
  JobsInState,
  NamedJobs,
  PlanRequest,
  RedriveOptions,
  RedriveOutcome,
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

interface RetryPreview {
  /** The stale jobs, even if the retry includes them. */
  readonly stale: ReadonlyMap<JobId, StaleReason>;
  readonly skipped: ReadonlyMap<JobId, StaleReason | BlockReason>;
}

interface SelectionFacts {
  /** One job was selected on its own, which retries it even if it is stale. */
  readonly isAlone: boolean;
  /** That job is also named without a plan. See `JobStore.redrive`. */
  readonly isSingleJob?: boolean | undefined;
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

  /** If this is false, the retry skips no dead job that matches the filter. It lists no jobs. */
  async maySkip(filter: JobFilter, limit: { readonly scanMax?: number }): Promise<boolean> {
    if (await this.#stale.mayExistIn(filter.queue)) return true;
    if (filter.attemptsMin) return false;
    const count = async (more?: JobFilter) =>
      (await this.#store.plan({ all: { ...filter, state: 'dead', ...more } }, limit)).matched.value;
    return (await count({ attemptsMin: 1 })) !== (await count());
  }

  /** Finds what a retry of these jobs in this order would skip, and adds the others to the findings. */
  async preview(ids: readonly JobId[], facts: SelectionFacts): Promise<RetryPreview> {
    const stale = facts.isAlone ? new Map<JobId, StaleReason>() : await this.#stale.among(ids);
    const blocked = await this.blockedAmong(ids, facts);
    const skipped = new Map<JobId, StaleReason | BlockReason>([
      ...blocked,
      ...(this.#options.includeStale ? [] : stale),
    ]);
    await this.#inspect(ids.filter((id) => !skipped.has(id)));
    return { stale, skipped };
  }

  /** The jobs that the store would not retry in this order, except those that `runBatch` skips as stale. */
  async blockedAmong(ids: readonly JobId[], facts: SelectionFacts): Promise<Map<JobId, BlockReason>> {
    const { includeStale = false } = this.#options;
    const redrive = { includeSuperseded: includeStale, isSingleJob: facts.isSingleJob ?? false };
    const blocked = new Map<JobId, BlockReason>();
    for (const chunk of chunksOf(ids, STORE_LIMITS.pieceJobsMax)) {
      const plan = await this.#store.plan({ ids: chunk, redrive });
      for (const [id, reason] of Object.entries(plan.blocked ?? {})) blocked.set(id, reason);
    }
    if (includeStale || facts.isAlone) return blocked;
    for (const id of (await this.#stale.among([...blocked.keys()])).keys()) blocked.delete(id);
    return blocked;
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
  async *runInBatches(
    jobs: PlanRequest,
    by: ActionOrigin,
    asOf?: string,
    except: ReadonlySet<JobId> = new Set(),
  ): AsyncGenerator<ActionOutcome> {
    if ('ids' in jobs && isOneJob(jobs)) return yield this.runBatch(jobs, by, true);
    const all = await this.#dependencies.retryOrder(
      'ids' in jobs ? jobs : { filters: [{ ...jobs.all, state: 'dead' }] },
    );
    const wanted = all.filter((id) => !except.has(id));
    for (const ids of chunksOf(wanted, STORE_LIMITS.pieceJobsMax))
      yield this.runBatch({ ids, ...(asOf && { asOf }) }, by);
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

  /** Yields nothing if no job of the store has steps. */
  async *#pagesToInspect(filter: JobFilter): AsyncGenerator<JobId[]> {
    if (!(await hasAnySteps(this.#store))) return;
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
