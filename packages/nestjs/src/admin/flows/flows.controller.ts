import type { FlowActionResponse, FlowResponse, FlowsResponse } from '@holdfast/contract';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { FLOW_RETRY_BODY, FLOWS_QUERY, JOB_ACTION_BODY, validate } from '../http/request-schema.js';

/** Flows and batches. */
@ApiController('flows')
export class FlowsController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(FLOWS_QUERY, request.query, 'query');
    this.reply.json<FlowsResponse>(response, await this.operator.views.flows.list(query));
  }

  @Get(':id')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    this.reply.json<FlowResponse>(response, { flow: await this.operator.views.flows.show(String(request.params.id)) });
  }

  @Post(':id/actions/retry')
  @NeedsRole('operator')
  retry(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#perform('retry', request, response);
  }

  @Post(':id/actions/cancel')
  @NeedsRole('operator')
  cancel(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#perform('cancel', request, response);
  }

  @Post(':id/actions/remove')
  @NeedsRole('admin')
  remove(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#perform('remove', request, response);
  }

  async #perform(action: 'retry' | 'cancel' | 'remove', request: AdminRequest, response: unknown): Promise<void> {
    const { reason, ...options } = validate(
      action === 'retry' ? FLOW_RETRY_BODY : JOB_ACTION_BODY,
      request.body ?? {},
      'body',
    );
    const by = this.senderOf({ kind: action === 'retry' ? 'redrive' : action, ...options }, request, reason);
    // An unknown flow is rejected before it gets an audit entry.
    const { id } = await this.operator.views.flows.get(String(request.params.id));
    const outcome = await this.operator.actions.flow.change(id, action, by, options);
    this.reply.json<FlowActionResponse>(response, { outcome });
  }
}
