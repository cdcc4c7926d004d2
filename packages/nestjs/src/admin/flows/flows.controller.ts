import {
  type FlowActionResponse,
  FlowNotFoundError,
  type FlowResponse,
  type FlowsResponse,
  type JobStore,
} from '@holdfast/contract';
import { Get, Inject, Post, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { actingPerson, actionOrigin } from '../activity/acting-person.js';
import { ActivityLog } from '../activity/activity-log.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { FLOWS_QUERY, JOB_ACTION_BODY, validate } from '../http/request-schema.js';
import { Redaction } from '../redaction/redaction.js';
import { flowsOf } from './flow-support.js';

/** Flows and batches. Actions are recorded in the audit trail, and in the history of each job that they change. */
@ApiController('flows')
export class FlowsController {
  readonly #store: JobStore;
  readonly #access: AdminAccess;
  readonly #activity: ActivityLog;
  readonly #redaction: Redaction;
  readonly #reply: AdminReply;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    access: AdminAccess,
    activity: ActivityLog,
    redaction: Redaction,
    reply: AdminReply,
  ) {
    this.#store = store;
    this.#access = access;
    this.#activity = activity;
    this.#redaction = redaction;
    this.#reply = reply;
  }

  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const query = validate(FLOWS_QUERY, request.query, 'query');
    this.#reply.json<FlowsResponse>(response, await flowsOf(this.#store).list(query));
  }

  @Get(':id')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    this.#reply.json<FlowResponse>(response, { flow: this.#redaction.flow(await this.#findFlow(request)) });
  }

  @Post(':id/actions/retry')
  @NeedsRole('operator')
  retry(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#perform('retry', request, response);
  }

  @Post(':id/actions/cancel')
  @NeedsRole('operator')
  cancel(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#perform('cancel', request, response);
  }

  async #perform(action: 'retry' | 'cancel', request: AdminRequest, response: unknown): Promise<void> {
    const { reason } = validate(JOB_ACTION_BODY, request.body ?? {}, 'body');
    const { id } = await this.#findFlow(request);
    const by = actingPerson(this.#access.identityOf(request), reason);
    const run = () => flowsOf(this.#store)[action](id, actionOrigin(by));
    const outcome = await this.#activity.record(by, `${action}Flow`, { flow: id }, run, (result) => result);
    this.#reply.json<FlowActionResponse>(response, { outcome });
  }

  async #findFlow(request: AdminRequest): Promise<FlowResponse['flow']> {
    const id = String(request.params.id);
    const flow = await flowsOf(this.#store).get(id);
    if (flow === undefined) throw new FlowNotFoundError(id);
    return flow;
  }
}
