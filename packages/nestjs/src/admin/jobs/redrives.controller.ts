import type { RedrivesResponse } from '@holdfast/contract';
import { Post, Req, Res } from '@nestjs/common';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { REDRIVES_BODY, validate } from '../http/request-schema.js';

/** Retries dead jobs, and records the actor and the reason in the activity log. */
@ApiController('redrives')
export class RedrivesController extends OperatorController {
  @Post()
  @NeedsRole('operator')
  async create(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { ids, allDead = {}, reason, ...options } = validate(REDRIVES_BODY, request.body, 'body');
    const jobs = ids === undefined ? { allDead } : { ids };
    const by = this.senderOf({ kind: 'redrive', ...options }, request, reason);
    const outcome = await this.operator.actions.selection.redrive(jobs, by, options);
    this.reply.json<RedrivesResponse>(response, { outcome });
  }
}
