import {
  type ActionOrigin,
  type JobActionResponse,
  type JobDetail,
  type JobId,
  type JobState,
  type JobStore,
  LIFECYCLE,
  type RedriveOptions,
  type RedriveOutcome,
  type RetryFromBody,
} from '@holdfast/contract';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { rowOf } from '../../job-files/matching-jobs.js';
import { type RescheduleOutcome, rescheduleJobs, SKIP_REASONS } from '../../producer/reschedule-jobs.js';
import { runJobsNow } from '../../producer/run-jobs-now.js';
import { checkTransfer } from '../../queue-settings/rules/check-transfer.js';
import { readRules } from '../../queue-settings/rules/rule-table.js';
import { JobRetry } from '../../steps/retry/job-retry.js';
import { transferJobs } from '../../steps/transfer-jobs.js';
import { type ActingPerson, actionOrigin } from '../audit/acting-person.js';
import type { ActivityLog } from '../audit/activity-log.js';
import { countsOf } from '../audit/entry-parts.js';
import { actionTarget } from '../bulk/bulk-plan.js';
import { checkQueueName, type NamedQueue, rejectInternalQueue } from '../checks/queue-names.js';
import { rejectUnseenActions, type SeenAction } from '../checks/unseen-changes.js';
import { noSuchJob, OperatorError } from '../operator-error.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import { retryFromStep } from '../steps/retry-from-step.js';
import { type CloneRequest, JobCloner } from './job-cloner.js';

/** Its kind is an event of `LIFECYCLE`. */
export type JobChange =
  | ({ readonly kind: 'redrive' } & RedriveOptions)
  | { readonly kind: 'runNow' | 'cancel' | 'remove' }
  | { readonly kind: 'reschedule'; readonly runAtMs: number }
  | { readonly kind: 'reprioritise'; readonly priority: number }
  | ({ readonly kind: 'transfer' } & NamedQueue);

/** Actions on a single job. */
export class JobActions {
  readonly #store: JobStore;
  readonly #activity: ActivityLog;
  readonly #redacted: RedactedJobs;
  readonly #cloner: JobCloner;

  constructor(store: JobStore, activity: ActivityLog, redacted: RedactedJobs) {
    this.#store = store;
    this.#activity = activity;
    this.#redacted = redacted;
    this.#cloner = new JobCloner(store, activity);
  }

  /**
   * @param expected The last operator action on the job that the sender has seen.
   * @returns the redacted job after the change, unless it is gone
   * @throws OperatorError if the job does not exist, or its state does not allow the change
   */
  async change(
    id: JobId,
    change: JobChange,
    by: ActingPerson,
    expected?: SeenAction,
  ): Promise<Omit<JobActionResponse, 'serverTimeMs'>> {
    const { kind } = change;
    if (change.kind === 'transfer') {
      await checkQueueName(this.#store, change);
      await checkTransfer(this.#store, { ids: [id] }, change.queue);
    }
    const job = await this.#find(id);
    rejectUnseenActions(job.acts, expected, { ...by, act: kind });
    if (LIFECYCLE[job.state][kind] === 'refused') throw stateConflict(kind, job.state);
    if (job.suspended && kind === 'runNow') throw stateConflict(kind, 'waiting for another job to end');
    if (kind === 'redrive' && job.attempts === 0) throw neverStarted();

    const ids = [job.id];
    const target = { ids, ...actionTarget(change) };
    const run = () => this.#apply(ids, change, actionOrigin(by));
    const outcome = await this.#activity.record(by, kind, target, run, countsOf);
    const { matched: _matched, skipped: _skipped, done, reasons, ...found } = outcome;
    const reason = reasons?.[job.id];
    if (reason !== undefined) {
      const omitted = kind === 'runNow' ? 'run' : 'rescheduled';
      throw new OperatorError('JOB_STATE', `The job was not ${omitted}, because ${SKIP_REASONS[reason]}.`);
    }
    const after = await this.#store.job(job.id);
    if (done === 0 && kind === 'redrive' && after?.state === 'dead') throw superseded();
    if (done === 0) throw after === undefined ? noSuchJob() : stateConflict(kind, after.state);
    return { ...found, ...(after && { job: await this.#redacted.row(rowOf(after)) }) };
  }

  /** @throws OperatorError */
  async retryFrom(id: JobId, request: RetryFromBody, by: ActingPerson): ReturnType<typeof retryFromStep> {
    const job = await this.#find(id);
    // Another retry may have completed steps that the sender's preview did not list.
    if (!request.preview) rejectUnseenActions(job.acts, request.expected, { ...by, act: 'redrive' });
    return retryFromStep(this.#store, this.#activity, job, request, by);
  }

  /** @returns the id of the copy @throws OperatorError */
  async clone(request: CloneRequest, by: ActingPerson): Promise<JobId> {
    const job = await this.#find(request.id);
    if (request.payload !== undefined && this.#redacted.hasPlaceholder(job, request.payload)) throw stillRedacted();
    const rules = await readRules(this.#store, job.queue);
    const form = request.payload === job.payload ? 'stored' : 'edited';
    const payload =
      request.payload === undefined ? undefined : await rules.storedPayload(job.name, request.payload, form);
    if (payload !== undefined) rules.checkReadable(payload);
    const copy = await this.#cloner.copy({ ...request, id: job.id }, payload, by);
    if (copy === undefined) throw noSuchJob();
    return copy;
  }

  #apply(ids: readonly JobId[], change: JobChange, by: ActionOrigin): Promise<RescheduleOutcome & RedriveOutcome> {
    switch (change.kind) {
      case 'redrive':
        return new JobRetry(this.#store, change).run({ ids }, by);
      case 'remove':
        return new JobDependencies(this.#store).remove({ ids }, by);
      case 'runNow':
        return runJobsNow(this.#store, { ids }, by);
      case 'reschedule':
        return rescheduleJobs(this.#store, { ids }, change.runAtMs, by);
      case 'reprioritise':
        return this.#store.reprioritise({ ids }, change.priority, by);
      case 'transfer':
        return transferJobs(this.#store, { ids }, change.queue, by);
      default:
        return this.#store[change.kind]({ ids }, by);
    }
  }

  async #find(id: JobId): Promise<JobDetail> {
    const job = await this.#store.job(id);
    if (job === undefined) throw noSuchJob();
    rejectInternalQueue(job.queue, 'id');
    return job;
  }
}

function stateConflict(action: JobChange['kind'], state: string): OperatorError {
  if (action === 'transfer' && LIFECYCLE[state as JobState].transfer !== 'refused') {
    return new OperatorError('JOB_STATE', 'The job is already in that queue. Nothing was changed.');
  }
  return new OperatorError('JOB_STATE', `The job is ${state}, so ${action} is not allowed. Nothing was changed.`);
}

function neverStarted(): OperatorError {
  const detail = 'The job died while it waited for other jobs, so it cannot be retried alone. Retry its flow instead.';
  return new OperatorError('JOB_STATE', `${detail} Nothing was changed.`);
}

function superseded(): OperatorError {
  const detail =
    'Another job with the same debounce key is unfinished or newer. If this job is the newest or has completed a ' +
    'step, retry it when the other has ended. Otherwise its data is outdated: delete it, or pass includeStale.';
  return new OperatorError('JOB_STATE', `${detail} Nothing was changed.`);
}

function stillRedacted(): OperatorError {
  const detail =
    'payload contains "[redacted]" in place of a hidden value. Enter the value, or omit payload to copy the original.';
  return new OperatorError('INVALID_REQUEST', `${detail} Nothing was changed.`, 'payload');
}
