import {
  type ActionOrigin,
  type ActionOutcome,
  type ActivityEntry,
  type CloneResponse,
  type JobActionResponse,
  type JobEvent,
  type JobRow,
  type JobState,
  type JobStore,
  LIFECYCLE,
} from '@holdfast/contract';
import { Inject, Post, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { actingPerson, actionOrigin } from '../activity/acting-person.js';
import { ActivityLog } from '../activity/activity-log.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError, noSuchJob, unsupported } from '../http/api-error.js';
import { CLONE_BODY, JOB_ACTION_BODY, REPRIORITISE_BODY, TRANSFER_BODY, validate } from '../http/request-schema.js';
import { rejectInternalQueue } from '../queues/internal-queues.js';
import { rejectMisspelledQueue } from '../queues/misspelled-queue.js';
import { Redaction } from '../redaction/redaction.js';
import { JobCloner } from './job-cloner.js';

type Action = Extract<JobEvent, 'redrive' | 'runNow' | 'cancel' | 'remove' | 'reprioritise' | 'transfer'>;

/**
 * Operator actions on a single job. If the job's state does not allow the action, the response is 409. The `acts` path
 * is a deprecated alias.
 */
@ApiController('jobs/:id/actions', 'jobs/:id/acts')
export class JobActionsController {
  readonly #store: JobStore;
  readonly #access: AdminAccess;
  readonly #activity: ActivityLog;
  readonly #cloner: JobCloner;
  readonly #reply: AdminReply;
  readonly #redaction: Redaction;
  readonly #options: HoldfastAdminOptions;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    access: AdminAccess,
    activity: ActivityLog,
    cloner: JobCloner,
    reply: AdminReply,
    redaction: Redaction,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.#store = store;
    this.#access = access;
    this.#activity = activity;
    this.#cloner = cloner;
    this.#reply = reply;
    this.#redaction = redaction;
    this.#options = options;
  }

  @Post('redrive')
  @NeedsRole('operator')
  redrive(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple('redrive', request, response, (ids, by) => this.#store.redrive({ ids }, by));
  }

  @Post('runNow')
  @NeedsRole('operator')
  runNow(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple('runNow', request, response, (ids, by) => this.#store.runNow({ ids }, by));
  }

  @Post('cancel')
  @NeedsRole('operator')
  cancel(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple('cancel', request, response, (ids, by) => this.#store.cancel({ ids }, by));
  }

  @Post('remove')
  @NeedsRole('admin')
  remove(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple('remove', request, response, (ids, by) => this.#store.remove({ ids }, by));
  }

  @Post('reprioritise')
  @NeedsRole('operator')
  reprioritise(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { priority, reason } = validate(REPRIORITISE_BODY, request.body, 'body');
    return this.#perform('reprioritise', request, response, reason, (ids, by) =>
      this.#store.reprioritise({ ids }, priority, by),
    );
  }

  @Post('transfer')
  @NeedsRole('operator')
  async transfer(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue, allowNewQueue, reason } = validate(TRANSFER_BODY, request.body, 'body');
    rejectInternalQueue(queue, 'queue');
    await rejectMisspelledQueue(this.#store, { queue, allowNewQueue });
    const store = this.#store;
    if (store.transfer === undefined) throw unsupported('moving jobs between queues');
    const call = store.transfer.bind(store);
    await this.#perform('transfer', request, response, reason, (ids, by) => call({ ids }, queue, by), {
      toQueue: queue,
    });
  }

  @Post('clone')
  @NeedsRole('admin')
  async clone(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    if (this.#options.allowClone !== true) {
      throw new ApiError(
        403,
        'CLONE_OFF',
        'Cloning is disabled. Set allowClone: true in HoldfastAdminModule. Nothing was changed.',
      );
    }
    const { reason, ...requested } = validate(CLONE_BODY, request.body, 'body');
    const { id } = await this.#findJob(request);
    const by = actingPerson(this.#access.identityOf(request), reason);
    const cloned = await this.#cloner.copy({ id, ...requested }, by);
    if (cloned === undefined) throw noSuchJob();
    this.#reply.json<CloneResponse>(response, { id: cloned });
  }

  #performSimple(
    action: Action,
    request: AdminRequest,
    response: unknown,
    run: (ids: readonly string[], by: ActionOrigin) => Promise<ActionOutcome>,
  ): Promise<void> {
    const { reason } = validate(JOB_ACTION_BODY, request.body ?? {}, 'body');
    return this.#perform(action, request, response, reason, run);
  }

  async #perform(
    action: Action,
    request: AdminRequest,
    response: unknown,
    reason: string | undefined,
    run: (ids: readonly string[], by: ActionOrigin) => Promise<ActionOutcome>,
    target: ActivityEntry['target'] = {},
  ): Promise<void> {
    const { id, state, suspended, attempts } = await this.#findJob(request);
    if (LIFECYCLE[state][action] === 'refused') throw stateConflict(action, state);
    if (suspended && action === 'runNow') throw stateConflict(action, 'waiting for another job to end');
    if (action === 'redrive' && attempts === 0) throw neverStarted();
    const by = actingPerson(this.#access.identityOf(request), reason);
    const outcome = await this.#activity.record(
      by,
      action,
      { ids: [id], ...target },
      () => run([id], actionOrigin(by)),
      (result) => result,
    );
    const after = await this.#store.job(id);
    if (outcome.done === 0) throw after === undefined ? noSuchJob() : stateConflict(action, after.state);
    this.#reply.json<JobActionResponse>(
      response,
      after === undefined ? {} : { job: this.#redaction.row(rowOf(after)) },
    );
  }

  async #findJob(request: AdminRequest) {
    const job = await this.#store.job(String(request.params.id));
    if (job === undefined) throw noSuchJob();
    rejectInternalQueue(job.queue, 'id');
    return job;
  }
}

function stateConflict(action: Action, state: string): ApiError {
  if (action === 'transfer' && LIFECYCLE[state as JobState].transfer !== 'refused') {
    return new ApiError(409, 'JOB_STATE', 'The job is already in that queue. Nothing was changed.');
  }
  return new ApiError(409, 'JOB_STATE', `The job is ${state}, so ${action} is not allowed. Nothing was changed.`);
}

function neverStarted(): ApiError {
  const detail = 'The job died while it waited for other jobs, so it cannot be retried alone. Retry its flow instead.';
  return new ApiError(409, 'JOB_STATE', `${detail} Nothing was changed.`);
}

/** Reduces a job to its list row, which has no payload, result or stack. */
function rowOf(job: JobRow & object): JobRow {
  const { id, queue, name, state, priority, attempts, maxAttempts, enqueuedAtMs, runAtMs, updatedAtMs } = job;
  const { payloadBytes, expiresAtMs, keptUntilMs, lease, lastError, group, suspended } = job;
  return {
    ...{ id, queue, name, state, priority, attempts, maxAttempts, enqueuedAtMs, runAtMs, updatedAtMs, payloadBytes },
    ...(expiresAtMs === undefined ? {} : { expiresAtMs }),
    ...(keptUntilMs === undefined ? {} : { keptUntilMs }),
    ...(group === undefined ? {} : { group }),
    ...(suspended && { suspended }),
    ...(lease === undefined ? {} : { lease }),
    ...(lastError === undefined ? {} : { lastError }),
  };
}
