import type { EnqueueQueuesResponse, EnqueueResponse } from '@holdfast/contract';
import { Get, Inject, Post, Req, Res } from '@nestjs/common';
import { actingPerson } from '../activity/acting-person.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions } from '../admin-options.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { ENQUEUE_BODY, validate } from '../http/request-schema.js';
import { rejectInternalQueue } from '../queues/internal-queues.js';
import { EnqueueTargets } from './enqueue-targets.js';
import { ManualEnqueue } from './manual-enqueue.js';

const DISABLED = 'Enqueueing is disabled. Set allowEnqueue: true in HoldfastAdminModule. Nothing was changed.';

/** The routes behind the dashboard's enqueue form. */
@ApiController('enqueue')
export class EnqueueController {
  readonly #targets: EnqueueTargets;
  readonly #jobs: ManualEnqueue;
  readonly #access: AdminAccess;
  readonly #reply: AdminReply;
  readonly #isAllowed: boolean;

  constructor(
    targets: EnqueueTargets,
    jobs: ManualEnqueue,
    access: AdminAccess,
    reply: AdminReply,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
  ) {
    this.#targets = targets;
    this.#jobs = jobs;
    this.#access = access;
    this.#reply = reply;
    this.#isAllowed = options.allowEnqueue === true;
  }

  @Get('queues')
  queues(@Res() response: unknown): void {
    this.#reply.json<EnqueueQueuesResponse>(response, { queues: this.#isAllowed ? this.#targets.list() : [] });
  }

  @Post()
  @NeedsRole('admin')
  async enqueue(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    if (!this.#isAllowed) throw new ApiError(403, 'ENQUEUE_OFF', DISABLED);
    const { reason, ...job } = validate(ENQUEUE_BODY, request.body, 'body');
    rejectInternalQueue(job.queue, 'queue');
    const id = await this.#jobs.enqueue(job, actingPerson(this.#access.identityOf(request), reason));
    this.#reply.json<EnqueueResponse>(response, { id });
  }
}
