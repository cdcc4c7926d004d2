import { randomUUID } from 'node:crypto';
import type {
  AdminRole,
  BulkOperationResponse,
  BulkOperationsResponse,
  BulkPlanResponse,
  BulkTarget,
  Clock,
  JobStore,
} from '@holdfast/contract';
import { StoreFullError } from '@holdfast/contract';
import { Get, Inject, Post, Req, Res } from '@nestjs/common';
import { actingPerson } from '../activity/acting-person.js';
import { ADMIN_CLOCK } from '../admin-clock.js';
import { ADMIN_OPTIONS, type HoldfastAdminOptions, undoWindowMs } from '../admin-options.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import { AdminAccess } from '../auth/admin-access.js';
import { AdminReply } from '../http/admin-reply.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { BULK_OPERATION_BODY, BULK_PLAN_BODY, validate } from '../http/request-schema.js';
import { rejectInternalTarget } from '../queues/internal-queues.js';
import { rejectMisspelledQueue } from '../queues/misspelled-queue.js';
import { JobFilters } from '../search/job-filters.js';
import { REDACTED_SEARCH_STORE } from '../search/redacted-search-store.js';
import { BulkOperations, noSuchOperation, roleFor } from './bulk-operations.js';
import { filterOf, makePlan, missingIds, planId, planOf } from './bulk-plan.js';
import { BulkRunner } from './bulk-runner.js';
import { type RequestedState, toResponse } from './operation-record.js';

const RATE_DEFAULT = 50;

/** Bulk actions take two steps: a plan counts the jobs, then an operation processes them in the background. */
@ApiController('bulk')
export class BulkController {
  readonly #store: JobStore;
  readonly #access: AdminAccess;
  readonly #operations: BulkOperations;
  readonly #runner: BulkRunner;
  readonly #reply: AdminReply;
  readonly #filters: JobFilters;
  readonly #options: HoldfastAdminOptions;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(
    @Inject(REDACTED_SEARCH_STORE) store: JobStore,
    access: AdminAccess,
    operations: BulkOperations,
    runner: BulkRunner,
    reply: AdminReply,
    filters: JobFilters,
    @Inject(ADMIN_OPTIONS) options: HoldfastAdminOptions,
    @Inject(ADMIN_CLOCK) clock: Pick<Clock, 'now'>,
  ) {
    this.#store = store;
    this.#access = access;
    this.#operations = operations;
    this.#runner = runner;
    this.#reply = reply;
    this.#filters = filters;
    this.#options = options;
    this.#clock = clock;
  }

  @Post('plans')
  async plan(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { allowNewQueue, ...target } = validate(BULK_PLAN_BODY, request.body, 'body');
    await this.#rejectForbidden(target);
    if (target.act.kind === 'transfer') {
      await rejectMisspelledQueue(this.#store, { queue: target.act.queue, allowNewQueue }, 'act.queue');
    }
    const nowMs = this.#clock.now();
    const { plan, selection, ...eligibility } = await makePlan(this.#store, target, nowMs);
    const { asOf: _asOf, ...counts } = selection;
    const { expiresAtMs } = plan;
    const result = { ...counts, ...eligibility, asOfMs: nowMs, expiresAtMs };
    this.#reply.json<BulkPlanResponse>(response, { planId: planId(plan), plan: result });
  }

  @Post('operations')
  @NeedsRole('operator')
  async create(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const body = validate(BULK_OPERATION_BODY, request.body, 'body');
    const { planId: id, ratePerSecond = RATE_DEFAULT, reason, requestId = randomUUID() } = body;
    const plan = planOf(id, this.#clock.now());
    const by = actingPerson(this.#access.identityOf(request), reason);
    const removes = plan.target.act.kind === 'remove';
    this.#requireRole(by.role, roleFor(plan.target.act.kind));
    if (plan.planned === 0)
      throw new ApiError(422, 'INVALID_REQUEST', 'The plan matches no jobs. Nothing was changed.');
    if (removes && by.reason === undefined) {
      throw new ApiError(400, 'INVALID_REQUEST', 'reason is required to delete jobs. Nothing was changed.', 'reason');
    }
    // In this order, so that a job created between the two checks is caught by one of them.
    const missing = await missingIds(this.#store, plan.target);
    await this.#rejectForbidden(plan.target);
    const waitMs = removes ? undoWindowMs(this.#options) : 0;
    const start = { ratePerSecond, waitMs, requestId, missing };
    const operation = await this.#operations.create(plan, by, start).catch(explainDiskFull);
    this.#runner.wake();
    this.#reply.json<BulkOperationResponse>(response, { operation }, 202);
  }

  @Get('operations')
  async list(@Res() response: unknown): Promise<void> {
    await this.#runner.wakeIfNeeded();
    this.#reply.json<BulkOperationsResponse>(response, { operations: await this.#operations.list() });
  }

  @Get('operations/:id')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const known = await this.#operations.find(String(request.params.id));
    if (known === undefined) throw noSuchOperation();
    this.#reply.json<BulkOperationResponse>(response, { operation: toResponse(known) });
  }

  @Post('operations/:id/pause')
  @NeedsRole('operator')
  pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#setState(request, response, 'pause');
  }

  @Post('operations/:id/resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const known = await this.#operations.find(String(request.params.id));
    if (known === undefined) throw noSuchOperation();
    this.#requireRole(this.#access.identityOf(request).role, roleFor(toResponse(known).act.kind));
    return this.#setState(request, response, 'run');
  }

  @Post('operations/:id/abort')
  @NeedsRole('operator')
  abort(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#setState(request, response, 'abort');
  }

  async #setState(request: AdminRequest, response: unknown, requested: RequestedState): Promise<void> {
    const by = actingPerson(this.#access.identityOf(request));
    const operation = await this.#operations.requestState(String(request.params.id), requested, by);
    this.#runner.wake();
    this.#reply.json<BulkOperationResponse>(response, { operation });
  }

  /** Also applied to a submitted plan, because plan ids are not signed and can be forged. */
  async #rejectForbidden(target: BulkTarget): Promise<void> {
    this.#filters.check(filterOf(target) ?? {}, 'selection.filter.payload.path');
    await rejectInternalTarget(this.#store, target);
  }

  #requireRole(role: AdminRole, needed: AdminRole): void {
    if (needed !== 'admin' || role === 'admin') return;
    throw new ApiError(403, 'ROLE_TOO_LOW', `This request requires the ${needed} role, but you have the ${role} role.`);
  }
}

/** Replaces the store's advice to delete jobs, because deleting jobs may be the very request that failed. */
function explainDiskFull(error: unknown): never {
  if (!(error instanceof StoreFullError)) throw error;
  const problem = `The operation was not started: the disk at ${error.location} is too full to record it.`;
  throw new ApiError(507, 'STORE_FULL', `${problem} Free some space or enlarge the disk, then try again.`);
}
