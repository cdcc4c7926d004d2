import type { GroupsResponse, QueuePauseResponse, QueueResumeResponse } from '@holdfast/contract';
import { Get, Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { GROUP_PAUSE_BODY, GROUP_RESUME_BODY, GROUPS_QUERY } from './limit-schemas.js';

const PAGE_ROWS_DEFAULT = 50;

/** Lists, pauses and resumes the groups of a queue. */
@ApiController('groups')
export class GroupsController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { limits } = this.operator.views;
    const { exact, heldByDeadJob, heldByFailingJob, ...query } = validate(GROUPS_QUERY, request.query, 'query');
    const { queue, prefix, limit = PAGE_ROWS_DEFAULT } = query;
    const page = await limits.list(
      { ...query, limit, heldByDeadJob: heldByDeadJob === 'true' },
      { heldByFailingJob: heldByFailingJob === 'true' },
    );
    const group = exact === 'true' && prefix ? await limits.ofGroup(queue, prefix) : undefined;
    this.reply.json<GroupsResponse>(response, { ...page, exact: group });
  }

  @Post('pause')
  @NeedsRole('operator')
  async pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...target } = validate(GROUP_PAUSE_BODY, request.body, 'body');
    const { paused, warnings } = await this.operator.actions.queue.pause(target, this.sender(request, reason));
    this.reply.json<QueuePauseResponse>(response, { paused, ...(warnings && { warnings }) });
  }

  @Post('resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...target } = validate(GROUP_RESUME_BODY, request.body, 'body');
    const resumed = await this.operator.actions.queue.resume(target, this.sender(request, reason));
    this.reply.json<QueueResumeResponse>(response, { resumed });
  }
}
