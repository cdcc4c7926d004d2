import type { LimitActionResponse, LimitsResponse } from '@holdfast/contract';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { CLEAR_HOLD_BODY, LIMITS_QUERY, SET_LIMITS_BODY } from './limit-schemas.js';

/** The limits of a queue, of its groups and of its limiters. */
@ApiController('limits')
export class LimitsController extends OperatorController {
  @Get()
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(LIMITS_QUERY, request.query, 'query');
    this.reply.json<LimitsResponse>(response, await this.operator.views.limits.ofQueue(queue));
  }

  @Post('set')
  @NeedsRole('operator')
  async set(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...change } = validate(SET_LIMITS_BODY, request.body, 'body');
    const result = await this.operator.actions.limit.set(change, this.sender(request, reason));
    this.reply.json<LimitActionResponse>(response, result);
  }

  @Post('clearHold')
  @NeedsRole('operator')
  async clearHold(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { scope, reason } = validate(CLEAR_HOLD_BODY, request.body, 'body');
    const changed = await this.operator.actions.limit.clearHold(scope, this.sender(request, reason));
    this.reply.json<LimitActionResponse>(response, { changed });
  }
}
