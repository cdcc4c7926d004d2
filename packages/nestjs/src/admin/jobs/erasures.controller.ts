import type { ErasuresResponse } from '@holdfast/contract';
import { Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { ERASURES_BODY, validate } from '../http/request-schema.js';

/** Erases jobs. It takes no filter, because the audit trail would keep the data that was searched for. */
@ApiController('erasures')
export class ErasuresController extends OperatorController {
  @Post()
  @NeedsRole('admin')
  async create(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { ids, reason } = validate(ERASURES_BODY, request.body, 'body');
    const outcome = await this.operator.actions.selection.erase(ids, this.sender(request, reason));
    this.reply.json<ErasuresResponse>(response, { outcome });
  }
}
