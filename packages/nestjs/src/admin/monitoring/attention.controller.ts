import type { AttentionResponse } from '@holdfast/contract';
import { Get, Res } from '@nestjs/common';
import { ApiController } from '../http/api-controller.decorator.js';
import { OperatorController } from '../http/operator-controller.js';

/** Lists the problems that need an operator's attention, for the overview page and for alerting scripts. */
@ApiController('attention')
export class AttentionController extends OperatorController {
  @Get()
  async list(@Res() response: unknown): Promise<void> {
    this.reply.json<AttentionResponse>(response, await this.operator.warnings.list());
  }
}
