import type { JobStore, LimitActionResponse, LimitsResponse } from '@holdfast/contract';
import { checkedLimitScope, checkedLimitTarget, checkedOverride } from '@holdfast/contract/rules';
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
import { CLEAR_HOLD_BODY, LIMITS_QUERY, SET_LIMITS_BODY } from './limit-schemas.js';
import { limitsOf } from './limit-support.js';

/** The limits of a queue, of its groups and of its limiters. */
@ApiController('limits')
export class LimitsController {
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

  @Get()
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { queue } = validate(LIMITS_QUERY, request.query, 'query');
    this.#reply.json<LimitsResponse>(response, await limitsOf(this.#store).ofQueue(queue));
  }

  @Post('set')
  @NeedsRole('operator')
  async set(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { target, limits: override, allowNewQueue, reason } = validate(SET_LIMITS_BODY, request.body, 'body');
    const limits = limitsOf(this.#store);
    const { kind, ...names } = checkedLimitTarget('target', target);
    if (override !== null) checkedOverride('limits', kind, override);
    if ('queue' in names) {
      rejectInternalQueue(names.queue, 'target.queue');
      await rejectMisspelledQueue(this.#store, { queue: names.queue, allowNewQueue }, 'target.queue');
    }
    const by = actingPerson(this.#access.identityOf(request), reason);
    const action = kind === 'groups' ? 'setGroupDefaults' : 'setLimits';
    const run = () => limits.set(target, override, actionOrigin(by));
    const changed = await this.#activity.recordLimits(by, action, names, override, run);
    this.#reply.json<LimitActionResponse>(response, { changed });
  }

  @Post('clearHold')
  @NeedsRole('operator')
  async clearHold(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { scope, reason } = validate(CLEAR_HOLD_BODY, request.body, 'body');
    const limits = limitsOf(this.#store);
    const { kind: _kind, ...names } = checkedLimitScope('scope', scope);
    if ('queue' in names) rejectInternalQueue(names.queue, 'scope.queue');
    const by = actingPerson(this.#access.identityOf(request), reason);
    const run = () => limits.clearHold(scope);
    const changed = await this.#activity.record(by, 'clearHold', names, run, () => undefined);
    this.#reply.json<LimitActionResponse>(response, { changed });
  }
}
