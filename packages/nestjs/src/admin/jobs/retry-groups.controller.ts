import type { RetryGroupsResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { RETRY_GROUPS_QUERY, validate } from '../http/request-schema.js';

@ApiController('retrying')
export class RetryGroupsController extends OperatorController {
  @Get('groups')
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(RETRY_GROUPS_QUERY, request.query, 'query');
    await this.replyUnlessLeft<RetryGroupsResponse>(response, (signal) =>
      this.operator.views.retries.list(query, signal),
    );
  }
}
