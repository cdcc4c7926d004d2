import type { FacetsResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { FACETS_QUERY, validate } from '../http/request-schema.js';

@ApiController('facets')
export class FacetsController extends OperatorController {
  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(FACETS_QUERY, request.query, 'query');
    this.reply.json<FacetsResponse>(response, await this.operator.facets.read(query));
  }
}
