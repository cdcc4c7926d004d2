import type { HistoryEventsResponse, HistoryResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { HISTORY_EVENTS_QUERY, HISTORY_QUERY } from './history-schemas.js';

@ApiController('history')
export class HistoryController extends OperatorController {
  @Get()
  async series(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queues = true, ...query } = validate(HISTORY_QUERY, request.query, 'query');
    const history = await this.operator.views.history.series(query);
    this.reply.json<HistoryResponse>(response, queues ? history : { ...history, queues: [] });
  }

  @Get('events')
  async events(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(HISTORY_EVENTS_QUERY, request.query, 'query');
    this.reply.json<HistoryEventsResponse>(response, await this.operator.events.list(query));
  }
}
