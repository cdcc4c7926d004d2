import type { CloneResponse, JobActionResponse, JobChangeBody } from '@holdfast/contract';
import type { JobChange } from '@holdfast/core/internal/operator';
import { Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { OperatorController } from '../http/operator-controller.js';
import {
  CLONE_BODY,
  JOB_CHANGE_BODY,
  REPRIORITISE_BODY,
  RESCHEDULE_BODY,
  RETRY_BODY,
  TRANSFER_BODY,
  validate,
} from '../http/request-schema.js';

interface CommonFields {
  readonly expected?: JobChangeBody['expected'] | undefined;
  readonly reason?: string | undefined;
}

/** Operator actions on a single job. If the job's state does not allow the action, the response is 409. */
@ApiController('jobs/:id/actions')
export class JobActionsController extends OperatorController {
  @Post('redrive')
  @NeedsRole('operator')
  redrive(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { expected, reason, ...options } = validate(RETRY_BODY, request.body ?? {}, 'body');
    return this.#perform({ kind: 'redrive', ...options }, request, response, { expected, reason });
  }

  @Post('runNow')
  @NeedsRole('operator')
  runNow(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple({ kind: 'runNow' }, request, response);
  }

  @Post('cancel')
  @NeedsRole('operator')
  cancel(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple({ kind: 'cancel' }, request, response);
  }

  @Post('remove')
  @NeedsRole('admin')
  remove(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#performSimple({ kind: 'remove' }, request, response);
  }

  @Post('reschedule')
  @NeedsRole('operator')
  reschedule(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { runAtMs, ...common } = validate(RESCHEDULE_BODY, request.body, 'body');
    return this.#perform({ kind: 'reschedule', runAtMs }, request, response, common);
  }

  @Post('reprioritise')
  @NeedsRole('operator')
  reprioritise(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { priority, ...common } = validate(REPRIORITISE_BODY, request.body, 'body');
    return this.#perform({ kind: 'reprioritise', priority }, request, response, common);
  }

  @Post('transfer')
  @NeedsRole('operator')
  transfer(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue, allowNewQueue, ...common } = validate(TRANSFER_BODY, request.body, 'body');
    return this.#perform({ kind: 'transfer', queue, allowNewQueue }, request, response, common);
  }

  @Post('clone')
  @NeedsRole('admin')
  async clone(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    if (this.options.allowClone !== true) {
      throw new ApiError(
        403,
        'CLONE_OFF',
        'Cloning is disabled. Set allowClone: true in HoldfastAdminModule. Nothing was changed.',
      );
    }
    const { reason, ...requested } = validate(CLONE_BODY, request.body, 'body');
    const by = this.sender(request, reason);
    const id = await this.operator.actions.job.clone({ id: String(request.params.id), ...requested }, by);
    this.reply.json<CloneResponse>(response, { id });
  }

  #performSimple(change: JobChange, request: AdminRequest, response: unknown): Promise<void> {
    const common = validate(JOB_CHANGE_BODY, request.body ?? {}, 'body');
    return this.#perform(change, request, response, common);
  }

  async #perform(change: JobChange, request: AdminRequest, response: unknown, common: CommonFields): Promise<void> {
    const by = this.senderOf(change, request, common.reason);
    const result = await this.operator.actions.job.change(String(request.params.id), change, by, common.expected);
    this.reply.json<JobActionResponse>(response, result);
  }
}
