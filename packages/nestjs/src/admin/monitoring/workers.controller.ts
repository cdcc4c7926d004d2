import type { ProcessesResponse, WorkersResponse } from '@holdfast/contract';
import { knowsWorkers } from '@holdfast/contract/internal';
import { unsupported, visibleWorkers } from '@holdfast/core/internal/operator';
import { Get, Req, Res } from '@nestjs/common';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';
import { validate } from '../http/request-schema.js';
import { PROCESSES_QUERY } from '../queues/queue-schemas.js';

@ApiController('workers')
export class WorkersController extends OperatorController {
  @Get()
  async list(@Res() response: unknown): Promise<void> {
    if (!knowsWorkers(this.operator.store)) throw unsupported('listing workers');
    this.reply.json<WorkersResponse>(response, { workers: visibleWorkers(await this.operator.store.workers()) });
  }

  @Get('processes')
  async processes(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(PROCESSES_QUERY, request.query, 'query');
    this.reply.json<ProcessesResponse>(response, { processes: await this.operator.views.processes.list(queue) });
  }
}
