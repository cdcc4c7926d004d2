import type { ActivityResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { PAGE_QUERY, validate } from '../http/request-schema.js';
import { ACTIVITY_RETENTION, ActivityLog } from './activity-log.js';

const ENTRIES_DEFAULT = 50;

@ApiController('activity')
export class ActivityController {
  readonly #log: ActivityLog;
  readonly #reply: AdminReply;

  constructor(log: ActivityLog, reply: AdminReply) {
    this.#log = log;
    this.#reply = reply;
  }

  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { limit = ENTRIES_DEFAULT, cursor } = validate(PAGE_QUERY, request.query, 'query');
    const page = await this.#log.list(limit, cursor);
    this.#reply.json<ActivityResponse>(response, { ...page, kept: ACTIVITY_RETENTION });
  }
}
