import type {
  QueueNamesResponse,
  QueuePauseResponse,
  QueueResumeResponse,
  QueuesResponse,
  QueueVerdictResponse,
} from '@holdfast/contract';
import { judgeQueueName } from '@holdfast/core/internal/operator';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { QUEUE_PAUSE_BODY, QUEUE_RESUME_BODY, validate } from '../http/request-schema.js';
import { QUEUE_VERDICT_QUERY, QUEUES_QUERY } from './queue-schemas.js';

/** The queue name is in the body, because it may contain characters that proxies rewrite in a path. */
@ApiController('queues')
export class QueuesController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(QUEUES_QUERY, request.query, 'query');
    this.reply.json<QueuesResponse>(response, await this.operator.queueList.page(query));
  }

  @Get('names')
  async names(@Res() response: unknown): Promise<void> {
    this.reply.json<QueueNamesResponse>(response, { queues: await this.operator.queueList.names() });
  }

  @Get('verdict')
  async verdict(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(QUEUE_VERDICT_QUERY, request.query, 'query');
    this.reply.json<QueueVerdictResponse>(response, { verdict: await judgeQueueName(this.operator.store, queue) });
  }

  @Post('pause')
  @NeedsRole('operator')
  async pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...target } = validate(QUEUE_PAUSE_BODY, request.body, 'body');
    const { paused } = await this.operator.actions.queue.pause(target, this.sender(request, reason));
    this.reply.json<QueuePauseResponse>(response, { paused });
  }

  @Post('resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...target } = validate(QUEUE_RESUME_BODY, request.body, 'body');
    const resumed = await this.operator.actions.queue.resume(target, this.sender(request, reason));
    this.reply.json<QueueResumeResponse>(response, { resumed });
  }
}
