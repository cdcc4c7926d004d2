import type { LeasesResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { LEASES_QUERY } from './history-schemas.js';

@ApiController('leases')
export class LeasesController extends OperatorController {
  @Get()
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const range = validate(LEASES_QUERY, request.query, 'query');
    this.reply.json<LeasesResponse>(response, await this.operator.views.leases.show(range));
  }
}
