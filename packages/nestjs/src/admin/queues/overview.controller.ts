import type { JobStore } from '@holdfast/contract';
import { Get, Inject, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { AdminReply } from '../http/admin-reply.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { QueueSnapshots } from './queue-snapshots.js';

@ApiController('overview')
export class OverviewController {
  readonly #store: JobStore;
  readonly #snapshots: QueueSnapshots;
  readonly #reply: AdminReply;

  constructor(@Inject(HOLDFAST_STORE) store: JobStore, snapshots: QueueSnapshots, reply: AdminReply) {
    this.#store = store;
    this.#snapshots = snapshots;
    this.#reply = reply;
  }

  @Get()
  async show(@Res() response: unknown): Promise<void> {
    const { json } = await this.#snapshots.shared();
    this.#reply.overview(response, this.#store.health(), json);
  }
}
