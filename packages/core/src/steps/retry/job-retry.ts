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
import { type Spawns, unneededAmong } from './unneeded-children.js';

const SAMPLE_MAX = 10;
const LATER_STEPS_MAX = 100;
const CONCURRENT_RESETS = 20;

interface InspectedJobs {
  readonly ids: readonly JobId[];
  readonly blocked: readonly BlockedJob[];
}

/** One retry of dead jobs. The application, the admin API, the CLI and the gateways all retry through this class. */
export class JobRetry {
  /** What is known of the jobs that have been previewed or retried so far. */
  readonly findings: { -readonly [Key in keyof RetryFindings]: RetryFindings[Key] } = {};
  /** The unneeded children that `preview` has left out. */
  readonly skipped = new Set<JobId>();
  readonly #store: JobStore;
  readonly #dependencies: JobDependencies;
  readonly #options: RedriveOptions;
  #spawns: Spawns | undefined;

  /** @throws InvalidArgumentError */
  constructor(store: JobStore, options: RedriveOptions = {}) {
    checkBoolean('skipUnneededChildren', options.skipUnneededChildren);
    checkBoolean('resetFailedStep', options.resetFailedStep);
    this.#store = store;
    this.#dependencies = new JobDependencies(store);
    this.#options = options;
  }

  /** Changes nothing. @param dead The number of dead jobs in the selection. */
  async preview(jobs: PlanRequest, dead: number): Promise<RetryFindings & { eligible: number }> {
    if (dead === 0) return { eligible: 0 };
    this.#spawns = await this.#dependencies.deadChildren();
    for await (const ids of 'ids' in jobs ? [jobs.ids] : this.#pagesToInspect(jobs.all)) {
      const kept = new Set((await this.#inspect(ids)).ids);
      for (const id of ids) if (!kept.has(id)) this.skipped.add(id);
    }
    return { ...this.findings, eligible: Math.max(0, dead - this.skipped.size) };
  }

  /** Like `JobStore.redrive`, with the options, and no job is retried before its dependencies. */
  async run(jobs: NamedJobs | { readonly all: JobsInState }, by: ActionOrigin): Promise<RedriveOutcome> {
    checkedSelection(jobs);
    checkedActor(by);
    let outcome = NO_OUTCOME;
    if (await this.#needsBatches(jobs)) {
      for await (const batch of this.runInBatches(jobs, by)) outcome = sumOfOutcomes(outcome, batch);
    } else if ('ids' in jobs) outcome = await this.runBatch(jobs, by);
    else {
      for await (const ids of this.#pagesToInspect(jobs.all)) await this.#prepare(ids);
      outcome = await this.#store.redrive(jobs, by);
    }
    return { ...outcome, ...this.findings };
  }

  /** Lists the jobs first, to retry them in order. @param asOf That of their plan. */
  async *runInBatches(jobs: PlanRequest, by: ActionOrigin, asOf?: string): AsyncGenerator<ActionOutcome> {
    if ('ids' in jobs && jobs.ids.length === 1) return yield this.runBatch(jobs, by);
    const all = await this.#dependencies.retryOrder(
      'ids' in jobs ? jobs : { filters: [{ ...jobs.all, state: 'dead' }] },
    );
    for (const ids of chunksOf(all, STORE_LIMITS.pieceJobsMax))
      yield this.runBatch({ ids, ...(asOf && { asOf }) }, by, false);
  }

  /**
   * Retries jobs in the given order, with one call of the store.
   * @param isAlone Whether one job was selected on its own, which lets it finish even if it is superseded.
   */
  async runBatch(jobs: NamedJobs, by: ActionOrigin, isAlone = jobs.ids.length === 1): Promise<ActionOutcome> {
    const { ids, blocked } = await this.#prepare(jobs.ids);
    // A store recognizes a job that is not alone by its `asOf`.
    const asOf = jobs.asOf ?? (ids.length === 1 && !isAlone ? (await this.#store.plan({ ids })).asOf : undefined);
    const redrive = () => this.#store.redrive({ ids, ...(asOf && { asOf }) }, by);
    return this.#options.resetFailedStep ? withResets(this.#store, blocked, redrive) : redrive();
  }

  /** A store can retry any number of jobs in one call, but knows nothing of the options or of dependencies. */
  async #needsBatches(jobs: PlanRequest): Promise<boolean> {
    if ('ids' in jobs && jobs.ids.length <= FEW_JOBS) return false;
    const { skipUnneededChildren, resetFailedStep } = this.#options;
    return skipUnneededChildren || resetFailedStep || this.#dependencies.needsRetryOrder();
  }

  /** Yields nothing if no job of the store has steps or was spawned. */
  async *#pagesToInspect(filter: JobFilter): AsyncGenerator<JobId[]> {
    if (!(this.#spawns?.size || (await hasAnySteps(this.#store)))) return;
    for await (const rows of matchingPages(this.#store, { ...filter, state: 'dead' })) yield rows.map(({ id }) => id);
  }

  async #prepare(selected: readonly JobId[]): Promise<InspectedJobs> {
    const jobs = await this.#inspect(selected);
    // A failed write or a damaged head must not prevent the retry, which the job's history records too.
    await countRetries(this.#store, jobs.ids).catch(() => {});
    return jobs;
  }

  /** Adds to the findings, and returns the jobs to retry. A parent can move on between two batches. */
  async #inspect(selected: readonly JobId[]): Promise<InspectedJobs> {
    const { skipUnneededChildren, resetFailedStep } = this.#options;
    if (skipUnneededChildren || resetFailedStep) this.#spawns ??= await this.#dependencies.deadChildren();
    const unneeded = this.#spawns ? await unneededAmong(this.#store, this.#spawns, selected) : new Set();
    if (unneeded.size > 0) this.findings.unneededChildren = (this.findings.unneededChildren ?? 0) + unneeded.size;
    const ids = skipUnneededChildren ? selected.filter((id) => !unneeded.has(id)) : selected;
    // A read that serves only a warning must not prevent the retry.
    const blocked = await findBlockedJobs(this.#store, ids).catch((error) =>
      resetFailedStep ? Promise.reject(error) : [],
    );
    for (const job of blocked) this.#report(job);
    return { ids, blocked };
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
