import type { ScheduleResponse, SchedulesResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { SCHEDULE_QUERY, SCHEDULES_QUERY, validate } from '../http/request-schema.js';

@ApiController('schedules')
export class SchedulesController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { warnings, ...query } = validate(SCHEDULES_QUERY, request.query, 'query');
    this.reply.json<SchedulesResponse>(
      response,
      await this.operator.views.schedules.list({ ...query, warnings: warnings === 'true' }),
    );
  }

  @Get('detail')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const schedule = await this.operator.views.schedules.show(validate(SCHEDULE_QUERY, request.query, 'query'));
    this.reply.json<ScheduleResponse>(response, { schedule });
  }
}
