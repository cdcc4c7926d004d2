import type { EnqueueQueuesResponse, EnqueueResponse } from '@holdfast/contract';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { OperatorController } from '../http/operator-controller.js';
import { ENQUEUE_BODY, validate } from '../http/request-schema.js';

const DISABLED = 'Enqueueing is disabled. Set allowEnqueue: true in HoldfastAdminModule. Nothing was changed.';

/** The routes behind the dashboard's enqueue form. */
@ApiController('enqueue')
export class EnqueueController extends OperatorController {
  @Get('queues')
  queues(@Res() response: unknown): void {
    const queues = this.options.allowEnqueue === true ? this.operator.views.enqueueTargets.list() : [];
    this.reply.json<EnqueueQueuesResponse>(response, { queues });
  }

  @Post()
  @NeedsRole('admin')
  async enqueue(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    if (this.options.allowEnqueue !== true) throw new ApiError(403, 'ENQUEUE_OFF', DISABLED);
    const { reason, ...job } = validate(ENQUEUE_BODY, request.body, 'body');
    const id = await this.operator.actions.enqueue.throughApplication(job, this.sender(request, reason));
    this.reply.json<EnqueueResponse>(response, { id });
  }
}
