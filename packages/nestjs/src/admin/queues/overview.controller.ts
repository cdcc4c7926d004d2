import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { OVERVIEW_QUERY } from './queue-schemas.js';

@ApiController('overview')
export class OverviewController extends OperatorController {
  @Get()
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue, queues = true } = validate(OVERVIEW_QUERY, request.query, 'query');
    const { shown, json } = await this.operator.views.queues.shared();
    const isWhole = queues && queue === undefined;
    const found = queue === undefined ? undefined : await this.operator.queueList.find(queue);
    const text = isWhole ? json : JSON.stringify({ ...shown, queues: found ? [found] : [] });
    this.reply.overview(response, this.operator.store.health(), text);
  }
}
