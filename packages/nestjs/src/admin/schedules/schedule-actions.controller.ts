import { randomUUID } from 'node:crypto';
import type { BackfillResponse, ScheduleActionResponse, ScheduleRunResponse } from '@holdfast/contract';
import { Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { BACKFILL_BODY, SCHEDULE_ACTION_BODY, SCHEDULE_RESUME_BODY, validate } from '../http/request-schema.js';

@ApiController('schedules')
export class ScheduleActionsController extends OperatorController {
  @Post('pause')
  @NeedsRole('operator')
  async pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...name } = validate(SCHEDULE_ACTION_BODY, request.body, 'body');
    const changed = await this.operator.actions.schedule.pause(name, this.sender(request, reason));
    this.reply.json<ScheduleActionResponse>(response, { changed });
  }

  @Post('resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { expected, reason, ...name } = validate(SCHEDULE_RESUME_BODY, request.body, 'body');
    const changed = await this.operator.actions.schedule.resume(name, this.sender(request, reason), expected);
    this.reply.json<ScheduleActionResponse>(response, { changed });
  }

  @Post('runNow')
  @NeedsRole('operator')
  async runNow(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...name } = validate(SCHEDULE_ACTION_BODY, request.body, 'body');
    const { id } = await this.operator.actions.schedule.runNow(name, this.sender(request, reason));
    this.reply.json<ScheduleRunResponse>(response, { id });
  }

  @Post('remove')
  @NeedsRole('admin')
  async remove(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, ...name } = validate(SCHEDULE_ACTION_BODY, request.body, 'body');
    const changed = await this.operator.actions.schedule.remove(name, this.sender(request, reason));
    this.reply.json<ScheduleActionResponse>(response, { changed });
  }

  @Post('backfill')
  @NeedsRole('operator')
  async backfill(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { reason, requestId = randomUUID(), ...range } = validate(BACKFILL_BODY, request.body, 'body');
    const jobs = await this.operator.actions.schedule.backfillOnce(range, this.sender(request, reason), requestId);
    this.reply.json<BackfillResponse>(response, { jobs });
  }
}
