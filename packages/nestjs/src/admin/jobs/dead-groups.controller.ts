import type { DeadGroupsResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { DEAD_GROUPS_QUERY, validate } from '../http/request-schema.js';

const GROUPS_DEFAULT = 50;

@ApiController('dead')
export class DeadGroupsController extends OperatorController {
  @Get('groups')
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(DEAD_GROUPS_QUERY, request.query, 'query');
    const { limit = GROUPS_DEFAULT, cursor, ...filter } = query;
    const page = await this.operator.views.errors.list(filter, { limit, ...(cursor === undefined ? {} : { cursor }) });
    this.reply.json<DeadGroupsResponse>(response, page);
  }
}
