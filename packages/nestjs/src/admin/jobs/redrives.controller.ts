import type { JobStore, RedrivesResponse, Selection } from '@holdfast/contract';
import { Inject, Post, Req, Res } from '@nestjs/common';
import { HOLDFAST_STORE } from '../../holdfast.tokens.js';
import { actingPerson, actionOrigin } from '../activity/acting-person.js';
import { ActivityLog } from '../activity/activity-log.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { REDRIVES_BODY, validate } from '../http/request-schema.js';
import { rejectInternalJobs, rejectInternalQueue } from '../queues/internal-queues.js';

/** Retries dead jobs, and records the actor and the reason in the activity log. */
@ApiController('redrives')
export class RedrivesController {
  readonly #store: JobStore;
  readonly #access: AdminAccess;
  readonly #reply: AdminReply;

  readonly #activity: ActivityLog;

  constructor(@Inject(HOLDFAST_STORE) store: JobStore, access: AdminAccess, activity: ActivityLog, reply: AdminReply) {
    this.#activity = activity;
    this.#store = store;
    this.#access = access;
    this.#reply = reply;
  }

  @Post()
  @NeedsRole('operator')
  async create(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { ids, allDead, reason = '' } = validate(REDRIVES_BODY, request.body, 'body');
    if (ids !== undefined) await rejectInternalJobs(this.#store, ids);
    if (allDead?.queue !== undefined) rejectInternalQueue(allDead.queue, 'allDead.queue');
    const selection: Selection = ids === undefined ? { all: { state: 'dead', ...allDead } } : { ids };
    const by = actingPerson(this.#access.identityOf(request), reason);
    const target = ids === undefined ? { filter: { state: 'dead' as const, ...allDead } } : listed(ids);
    const run = () => this.#store.redrive(selection, actionOrigin(by));
    const outcome = await this.#activity.record(by, 'redrive', target, run, (result) => result);
    this.#reply.json<RedrivesResponse>(response, { outcome });
  }
}

const IDS_LISTED_MAX = 100;

function listed(ids: readonly string[]) {
  return { ids: ids.slice(0, IDS_LISTED_MAX), idsCount: ids.length };
}
