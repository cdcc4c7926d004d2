import type { ActivityResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { PAGE_QUERY, validate } from '../http/request-schema.js';

const ENTRIES_DEFAULT = 50;

@ApiController('activity')
export class ActivityController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { limit = ENTRIES_DEFAULT, cursor } = validate(PAGE_QUERY, request.query, 'query');
    this.reply.json<ActivityResponse>(response, await this.operator.activity.list(limit, cursor));
  }
}
