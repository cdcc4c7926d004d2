import type { StorageResponse } from '@holdfast/contract';
import { Get, Res } from '@nestjs/common';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';

@ApiController('storage')
export class StorageController extends OperatorController {
  @Get()
  async show(@Res() response: unknown): Promise<void> {
    const [report, metrics] = await Promise.all([this.operator.store.storage(), this.operator.store.metrics()]);
    this.reply.json<StorageResponse>(response, { health: this.operator.store.health(), report, metrics });
  }
}
