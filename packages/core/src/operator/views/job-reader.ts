import type {
  Attempt,
  CancelledRun,
  JobDetail,
  JobFlow,
  JobId,
  JobResponse,
  JobStep,
  JobStore,
  JobsQuery,
  JobsResponse,
  Payload,
  ShownStep,
  StepsResponse,
  WhyReason,
} from '@holdfast/contract';
import { errorKind, isInternalQueue } from '@holdfast/contract/internal';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { readRunningSteps } from '../../history/current-work.js';
import { Flows } from '../../producer/start-flows.js';
import { cancelledRunsOf } from '../../worker/attempts/cancelled-runs.js';
import type { FilterQuery } from '../checks/job-filters.js';
import { type ExportOptions, exportJobs } from '../export-jobs.js';
import { noSuchJob } from '../operator-error.js';
import { allGroups, lastErrorOf, storedFingerprint } from '../redaction/error-groups.js';
import { RedactedSteps } from '../redaction/redacted-steps.js';
import type { Redaction } from '../redaction/redaction.js';
import { countByStep, type StepCounts } from '../steps/step-counts.js';
import { isRetrying } from '../steps/step-progress.js';
import { FailingJobs, retryingFlag } from './failing-jobs.js';
import { FlowReader } from './flow-reader.js';
import { type JobListParts, listJobs, PAGE_ROWS_DEFAULT, shownRows } from './job-list.js';
import { stepTimes, storedSteps, summariseSteps, unreadMessagesOf } from './job-steps.js';
import { shownStream } from './job-stream.js';
import type { LimitReader } from './limit-reader.js';
import { withMemberRetention } from './member-retention.js';
import { SharedQueries } from './shared-queries.js';
import { shownJob } from './shown-job.js';
import { whyFacts, whyNotRunning } from './why-not-running.js';

interface JobReaderParts extends JobListParts {
  readonly limits: LimitReader;
}

/** Lists, shows and exports redacted jobs. */
export class JobReader {
  readonly #parts: JobReaderParts;
  readonly #stepCounts: SharedQueries<StepCounts>;
  readonly #deadCounts: SharedQueries<number>;
  readonly #failing: FailingJobs;
  readonly #flows: FlowReader;

  constructor(parts: JobReaderParts) {
    this.#parts = parts;
    this.#stepCounts = new SharedQueries(parts.clock, 0);
    this.#deadCounts = new SharedQueries(parts.clock, 0);
    this.#failing = new FailingJobs(parts.store, parts.redacted);
    this.#flows = new FlowReader(parts.store, parts.redacted);
  }

  list(query: JobsQuery, signal?: AbortSignal): Promise<Omit<JobsResponse, 'serverTimeMs'>> {
    return listJobs(this.#parts, query, signal);
  }

  /** Redacts the rows of another search, and adds their current steps. */
  rows(rows: JobsResponse['rows']): Promise<JobsResponse['rows']> {
    return shownRows(this.#parts, rows);
  }

  /** The job with its whole payload and result. @throws OperatorError if it does not exist */
  async get(id: JobId): Promise<JobDetail> {
    return this.#parts.redaction.job(await this.#find(id)).job;
  }

  /** The job for display, with the reasons why it is not running. @throws OperatorError if it does not exist */
  async show(id: JobId): Promise<Omit<JobResponse, 'serverTimeMs'>> {
    const { store, redaction, redacted, limits, clock } = this.#parts;
    const job = await this.#find(id);
    const safe = redaction.job(job);
    const [facts, flow, steps, running, stream] = await Promise.all([
      whyFacts(store, limits, job, clock.now()),
      job.noticeTag === undefined ? undefined : new Flows({ store }).ofJob(job),
      // The job is still shown, and `steps` reports the error.
      storedSteps(store, job).catch(() => undefined),
      readRunningSteps(store, job),
      shownStream(store, redaction, job),
    ]);
    const limitReasons = redacted.limitReasons(facts.limits, safe.job);
    const why = whyNotRunning(safe.job, { ...facts, limits: limitReasons, steps, ...(flow && { flow }) });
    const unreadMessages = await unreadMessagesOf(store, job, steps ?? []);
    const cancelledRun = cancelledRunOf(store, job, redaction);
    const [sameError, waitingStep] = await Promise.all([
      // The count can take a scan of many dead jobs, and the job is worth showing without it.
      this.#sameError(job, why).catch(() => undefined),
      this.#waitingStep(job, steps ?? [], why),
    ]);
    return {
      job: { ...shownJob(job, safe), ...(isRetrying(job, steps) && { retrying: true }) },
      // Another job that cannot be read must not hide this one.
      why: await Promise.all(why.map((reason) => this.#withFailingJob(reason, flow, waitingStep).catch(() => reason))),
      ...(flow && { flow }),
      ...(cancelledRun && { cancelledRun }),
      ...(sameError && { sameError }),
      ...(waitingStep && { waitingStep }),
      ...(await summariseSteps(store, job, steps)),
      ...stepTimes(steps ?? [], running),
      ...(unreadMessages.length > 0 && { unreadMessages }),
      ...(stream && { stream }),
    };
  }

  /** @throws OperatorError if the job does not exist, or its steps are damaged */
  async steps(id: JobId, page: { offset?: number; limit?: number }): Promise<Omit<StepsResponse, 'serverTimeMs'>> {
    const { store, redaction } = this.#parts;
    const { offset = 0, limit = PAGE_ROWS_DEFAULT } = page;
    const job = await this.#find(id);
    const steps = await storedSteps(store, job);
    return { steps: await new RedactedSteps(store, redaction, job, steps).page(offset, limit), total: steps.length };
  }

  countByStep(queue: string): Promise<StepCounts> {
    return this.#stepCounts.get(queue, () => countByStep(this.#parts.store, queue));
  }

  /** @returns the records of the file */
  async export(
    { except, ...query }: FilterQuery & Pick<ExportOptions, 'except'>,
    format: 'jsonl' | 'csv',
    signal: AbortSignal,
  ): Promise<AsyncIterable<string>> {
    const { searchable, filters, redaction } = this.#parts;
    const redact = (job: JobDetail) => redaction.job(job).job;
    const dependencies = new JobDependencies(searchable);
    return exportJobs(searchable, await filters.fromQuery(query), { format, redact, except, signal, dependencies });
  }

  async #withFailingJob(reason: WhyReason, place?: JobFlow, step?: ShownStep): Promise<WhyReason> {
    if (reason.kind === 'behindInGroup' || reason.kind === 'followsJob')
      return { ...reason, ...(await this.#failing.first([{ id: reason.jobId }])) };
    if (reason.kind === 'waitsInStep' && step?.flowId !== undefined)
      return { ...reason, ...(await this.#flows.awaitedFailure(step.flowId)) };
    if (reason.kind !== 'waitsForDependencies' || place === undefined) return reason;
    const found = await this.#failing.among(reason.jobs.map(({ jobId, state }) => ({ id: jobId, state })));
    const jobs = reason.jobs.map((job) => ({ ...job, ...retryingFlag(found.get(job.jobId)) }));
    return { ...reason, jobs, ...(await this.#flows.awaitedFailure(place.flow.id, place.key)) };
  }

  async #sameError(job: JobDetail, why: readonly WhyReason[]): Promise<JobResponse['sameError']> {
    const { store } = this.#parts;
    if (job.lastError === undefined || isInternalQueue(job.queue)) return undefined;
    const isDead = job.state === 'dead';
    if (!isDead && !why.some(({ kind }) => kind === 'retry')) return undefined;
    const fingerprint = isDead ? await storedFingerprint(store, job) : errorKind(lastErrorOf(job)).fingerprint;
    if (fingerprint === undefined) return undefined;
    const count = async () => (await allGroups(store, { fingerprints: [fingerprint] }))[0]?.count ?? 0;
    const otherJobs = (await this.#deadCounts.get(fingerprint, count)) - Number(isDead);
    return otherJobs > 0 ? { fingerprint, otherJobs } : undefined;
  }

  async #waitingStep(
    job: JobDetail,
    steps: readonly JobStep<Payload>[],
    why: readonly WhyReason[],
  ): Promise<ShownStep | undefined> {
    const { store, redaction } = this.#parts;
    const wait = why.find((reason) => reason.kind === 'waitsInStep');
    if (wait === undefined) return undefined;
    const index = steps.findIndex(({ name }) => name === wait.step);
    return (await new RedactedSteps(store, redaction, job, steps).page(index, 1))[0];
  }

  async #find(id: JobId): Promise<JobDetail> {
    const { store, clock } = this.#parts;
    const job = await store.job(id);
    if (job === undefined) throw noSuchJob();
    return (await withMemberRetention(store, [job], clock.now()))[0]!;
  }
}

/** The timeline of a job that was cancelled while its handler was running. `undefined` for any other job. */
function cancelledRunOf(store: JobStore, job: JobDetail, redaction: Redaction): CancelledRun | undefined {
  const { id, cancelCause, attemptLog, acts } = job;
  const last = attemptLog.at(-1);
  if (cancelCause !== 'operator' || last?.outcome !== 'cancelled') return undefined;
  const { attempt, worker, startedAtMs, endedAtMs = startedAtMs } = last;
  const runs = cancelledRunsOf(store);
  const reported = runs.of(id);
  const { error, ...after } = reported?.attempt === attempt ? reported : { attempt };
  const shownError = error === undefined ? undefined : redacted({ ...last, error }, job, redaction);
  return {
    ...after,
    ...(shownError === undefined ? {} : { error: shownError }),
    worker,
    requestedAtMs: acts.findLast(({ act }) => act === 'cancel')?.atMs ?? endedAtMs,
    known: reported !== undefined || runs.knows(last),
  };
}

/** Passes the error as part of an attempt, so that the application's `redact` function sees it too. */
function redacted(attempt: Attempt, job: JobDetail, redaction: Redaction): Attempt['error'] {
  return redaction.job({ ...job, attemptLog: [attempt] }).job.attemptLog.at(-1)?.error;
}
