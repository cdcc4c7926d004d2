import type { WorkersResponse } from '@holdfast/contract';
import { unsupported, visibleWorkers } from '@holdfast/core/internal/operator';
import { Get, Res } from '@nestjs/common';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';

@ApiController('workers')
export class WorkersController extends OperatorController {
  @Get()
  async list(@Res() response: unknown): Promise<void> {
    if (this.operator.store.workers === undefined) throw unsupported('listing workers');
    this.reply.json<WorkersResponse>(response, { workers: visibleWorkers(await this.operator.store.workers()) });
  }
}
