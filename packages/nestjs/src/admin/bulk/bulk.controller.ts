import type { BulkOperationResponse, BulkOperationsResponse, BulkPlanResponse } from '@holdfast/contract';
import type { Plan, RequestedState } from '@holdfast/core/internal/operator';
import { Get, Post, Req, Res } from '@nestjs/common';
import { undoWindowMs } from '../admin-options.js';
import { NeedsRole } from '../auth/admin-access.guard.js';
import type { AdminRequest } from '../http/admin-request.js';
import { ApiController } from '../http/api-controller.decorator.js';
import { ApiError } from '../http/api-error.js';
import { OperatorController } from '../http/operator-controller.js';
import { BULK_OPERATION_BODY, BULK_PLAN_BODY, PLAN, validate } from '../http/request-schema.js';

/** Bulk actions take two steps: a plan counts the jobs, then an operation processes them in the background. */
@ApiController('bulk')
export class BulkController extends OperatorController {
  @Post('plans')
  async plan(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { allowNewQueue, ...target } = validate(BULK_PLAN_BODY, request.body, 'body');
    await this.replyUnlessLeft<BulkPlanResponse>(response, async (signal) => {
      const { plan, summary } = await this.operator.actions.bulk.plan(target, allowNewQueue, signal);
      return { planId: planId(plan), plan: summary };
    });
  }

  @Post('operations')
  @NeedsRole('operator')
  async create(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { planId: id, reason, ...options } = validate(BULK_OPERATION_BODY, request.body, 'body');
    const plan = planOf(id);
    const by = this.senderOf(plan.target.act, request, reason);
    const operation = await this.operator.actions.bulk.start(plan, by, {
      ...options,
      undoWindowMs: undoWindowMs(this.options),
    });
    this.reply.json<BulkOperationResponse>(response, { operation }, 202);
  }

  @Get('operations')
  async list(@Res() response: unknown): Promise<void> {
    await this.operator.bulkRunner.wakeIfNeeded();
    const { bulkOperations } = this.operator;
    const operations = await bulkOperations.diedAgain.addTo(await bulkOperations.list());
    this.reply.json<BulkOperationsResponse>(response, { operations });
  }

  @Get('operations/:id')
  async show(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const { bulkOperations } = this.operator;
    const stored = await bulkOperations.get(String(request.params.id));
    const [operation = stored] = await bulkOperations.diedAgain.addTo([stored]);
    this.reply.json<BulkOperationResponse>(response, { operation });
  }

  @Post('operations/:id/pause')
  @NeedsRole('operator')
  pause(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#setState(request, response, 'pause');
  }

  @Post('operations/:id/resume')
  @NeedsRole('operator')
  async resume(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    const operation = await this.operator.bulkOperations.get(String(request.params.id));
    return this.#setState(request, response, 'run', this.senderOf(operation.act, request));
  }

  @Post('operations/:id/abort')
  @NeedsRole('operator')
  abort(@Req() request: AdminRequest, @Res() response: unknown): Promise<void> {
    return this.#setState(request, response, 'abort');
  }

  async #setState(
    request: AdminRequest,
    response: unknown,
    requested: RequestedState,
    by = this.sender(request),
  ): Promise<void> {
    const operation = await this.operator.actions.bulk.requestState(String(request.params.id), requested, by);
    this.reply.json<BulkOperationResponse>(response, { operation });
  }
}

/** The id contains the whole plan, so the server stores nothing. */
function planId(plan: Plan): string {
  return Buffer.from(JSON.stringify(PLAN.parse(plan))).toString('base64url');
}

/** @throws ApiError if the id is invalid */
function planOf(id: string): Plan {
  const result = PLAN.safeParse(jsonIn(id));
  if (result.success) return result.data;
  throw new ApiError(400, 'PLAN_INVALID', 'planId is not valid. Get one from POST bulk/plans.', 'planId');
}

function jsonIn(id: string): unknown {
  try {
    return JSON.parse(Buffer.from(id, 'base64url').toString('utf8'));
  } catch {
    return undefined;
  }
}
