import type { HistogramName, LatencyResponse } from '@holdfast/contract';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { LATENCY_RANGE_QUERY } from './history-schemas.js';

@ApiController('latency')
export class LatencyController extends OperatorController {
  @Get()
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { measure, ...range } = validate(LATENCY_RANGE_QUERY, request.query, 'query');
    const series = await this.operator.views.history.latency({ name: measure, ...range });
    this.reply.json<LatencyResponse>(response, { measure, unit: unitOf(measure), ...series });
  }
}

function unitOf(measure: HistogramName): LatencyResponse['unit'] {
  if (measure === 'commitRecords') return 'records';
  return measure === 'commitBytes' ? 'bytes' : 'microseconds';
}
