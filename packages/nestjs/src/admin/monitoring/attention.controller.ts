import type { AttentionResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { ATTENTION_QUERY } from '../queues/queue-schemas.js';

/** Lists the problems that need an operator's attention, for the overview page and for alerting scripts. */
@ApiController('attention')
export class AttentionController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(ATTENTION_QUERY, request.query, 'query');
    this.reply.json<AttentionResponse>(response, await this.operator.warnings.list(queue));
  }
}
