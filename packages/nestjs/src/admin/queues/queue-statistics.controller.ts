import type { QueueStatisticsResponse, QueueStepsResponse, QueueWaitingResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { QUEUE_STATISTICS_QUERY, validate } from '../http/request-schema.js';

/** The queue is a query parameter, because proxies rewrite slashes, dots and percent signs in a path. */
@ApiController('queues')
export class QueueStatisticsController extends OperatorController {
  @Get('statistics')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(QUEUE_STATISTICS_QUERY, request.query, 'query');
    this.reply.json<QueueStatisticsResponse>(response, await this.operator.views.statistics.of(queue));
  }

  @Get('waiting')
  async waiting(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(QUEUE_STATISTICS_QUERY, request.query, 'query');
    this.reply.json<QueueWaitingResponse>(response, await this.operator.views.statistics.waiting(queue));
  }

  @Get('steps')
  async steps(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(QUEUE_STATISTICS_QUERY, request.query, 'query');
    this.reply.json<QueueStepsResponse>(response, await this.operator.views.jobs.countByStep(queue));
  }
}
