import type { JobStore, WorkersResponse } from '@holdfast/contract';
import { Get, Inject, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { AdminReply } from '../http/admin-reply.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { unsupported } from '../http/api-error.js';
import { visibleWorkers } from '../queues/visible-queues.js';

@ApiController('workers')
export class WorkersController {
  readonly #store: JobStore;
  readonly #reply: AdminReply;

  constructor(@Inject(HOLDFAST_STORE) store: JobStore, reply: AdminReply) {
    this.#store = store;
    this.#reply = reply;
  }

  @Get()
  async list(@Res() response: unknown): Promise<void> {
    if (this.#store.workers === undefined) throw unsupported('listing workers');
    this.#reply.json<WorkersResponse>(response, { workers: visibleWorkers(await this.#store.workers()) });
  }
}
