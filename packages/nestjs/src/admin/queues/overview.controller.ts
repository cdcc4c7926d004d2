import { Get, Res } from '@nestjs/common';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';

@ApiController('overview')
export class OverviewController extends OperatorController {
  @Get()
  async show(@Res() response: unknown): Promise<void> {
    const { json } = await this.operator.views.queues.shared();
    this.reply.overview(response, this.operator.store.health(), json);
  }
}
