import type {
  GroupResumeBody,
  GroupsResponse,
  JobStore,
  QueuePauseResponse,
  QueueResumeResponse,
} from '@holdfast/contract';
import { checkText, STORE_LIMITS } from '@holdfast/contract/rules';
import type { Limits } from '@holdfast/core';
import { Get, Inject, Post, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { actingPerson, actionOrigin } from '../activity/acting-person.js';
import { ActivityLog } from '../activity/activity-log.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { validate } from '../http/request-schema.js';
import { rejectInternalQueue } from '../queues/internal-queues.js';
import { rejectMisspelledQueue } from '../queues/misspelled-queue.js';
import { GroupReader } from './group-reader.js';
import { GROUP_PAUSE_BODY, GROUP_RESUME_BODY, GROUPS_QUERY } from './limit-schemas.js';
import { limitsOf } from './limit-support.js';

const PAGE_ROWS_DEFAULT = 50;

/** Lists, pauses and resumes the groups of a queue. */
@ApiController('groups')
export class GroupsController {
  readonly #store: JobStore;
  readonly #groups: GroupReader;
  readonly #access: AdminAccess;
  readonly #activity: ActivityLog;
  readonly #reply: AdminReply;

  constructor(
    @Inject(HOLDFAST_STORE) store: JobStore,
    groups: GroupReader,
    access: AdminAccess,
    activity: ActivityLog,
    reply: AdminReply,
  ) {
    this.#store = store;
    this.#groups = groups;
    this.#access = access;
    this.#activity = activity;
    this.#reply = reply;
  }

  @Get()
  async list(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { limit = PAGE_ROWS_DEFAULT, heldByDeadJob, ...query } = validate(GROUPS_QUERY, request.query, 'query');
    const page = await this.#groups.list({ ...query, limit, heldByDeadJob: heldByDeadJob === 'true' });
    this.#reply.json<GroupsResponse>(response, page);
  }

  @Post('pause')
  @NeedsRole('operator')
  async pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const body = validate(GROUP_PAUSE_BODY, request.body, 'body');
    const { queue, group, forMs, reason } = body;
    const limits = await this.#limitsFor(body);
    const by = actingPerson(this.#access.identityOf(request), reason);
    const run = () => limits.pauseGroup(queue, group, actionOrigin(by), forMs === undefined ? {} : { forMs });
    const paused = await this.#activity.record(by, 'pauseGroup', { queue, group }, run, () => undefined);
    this.#reply.json<QueuePauseResponse>(response, { paused });
  }

  @Post('resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const body = validate(GROUP_RESUME_BODY, request.body, 'body');
    const { queue, group, reason } = body;
    const limits = await this.#limitsFor(body);
    const by = actingPerson(this.#access.identityOf(request), reason);
    const run = () => limits.resumeGroup(queue, group, actionOrigin(by));
    const resumed = await this.#activity.record(by, 'resumeGroup', { queue, group }, run, () => undefined);
    this.#reply.json<QueueResumeResponse>(response, { resumed });
  }

  /** Rejects an invalid request before it gets an audit entry. */
  async #limitsFor(body: GroupResumeBody): Promise<Limits> {
    const limits = limitsOf(this.#store);
    checkText('group', body.group, STORE_LIMITS.groupBytesMax);
    rejectInternalQueue(body.queue, 'queue');
    await rejectMisspelledQueue(this.#store, body);
    return limits;
  }
}
