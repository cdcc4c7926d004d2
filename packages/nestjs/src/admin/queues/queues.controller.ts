import type { JobStore, QueuePauseResponse, QueueResumeResponse } from '@holdfast/contract';
import { Inject, Post, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { actingPerson, actionOrigin } from '../activity/acting-person.js';
import { ActivityLog } from '../activity/activity-log.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { QUEUE_PAUSE_BODY, QUEUE_RESUME_BODY, validate } from '../http/request-schema.js';
import { rejectInternalQueue } from './internal-queues.js';
import { rejectMisspelledQueue } from './misspelled-queue.js';

/** The queue name is in the body, because it may contain characters that proxies rewrite in a path. */
@ApiController('queues')
export class QueuesController {
  readonly #store: JobStore;
  readonly #access: AdminAccess;
  readonly #activity: ActivityLog;
  readonly #reply: AdminReply;

  constructor(@Inject(HOLDFAST_STORE) store: JobStore, access: AdminAccess, activity: ActivityLog, reply: AdminReply) {
    this.#store = store;
    this.#access = access;
    this.#activity = activity;
    this.#reply = reply;
  }

  @Post('pause')
  @NeedsRole('operator')
  async pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue, allowNewQueue, forMs, reason } = validate(QUEUE_PAUSE_BODY, request.body, 'body');
    rejectInternalQueue(queue, 'queue');
    await rejectMisspelledQueue(this.#store, { queue, allowNewQueue });
    const by = actingPerson(this.#access.identityOf(request), reason);
    const run = () => this.#store.pause(queue, actionOrigin(by), forMs === undefined ? {} : { forMs });
    const paused = await this.#activity.record(by, 'pause', { queue }, run, () => undefined);
    this.#reply.json<QueuePauseResponse>(response, { paused });
  }

  @Post('resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue, allowNewQueue, reason } = validate(QUEUE_RESUME_BODY, request.body, 'body');
    rejectInternalQueue(queue, 'queue');
    await rejectMisspelledQueue(this.#store, { queue, allowNewQueue });
    const by = actingPerson(this.#access.identityOf(request), reason);
    const run = () => this.#store.resume(queue, actionOrigin(by));
    const resumed = await this.#activity.record(by, 'resume', { queue }, run, () => undefined);
    this.#reply.json<QueueResumeResponse>(response, { resumed });
  }
}
