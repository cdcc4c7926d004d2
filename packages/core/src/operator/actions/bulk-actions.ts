import { randomUUID } from 'node:crypto';
import {
  type BulkOperation,
  type BulkOperationBody,
  type BulkPlanResponse,
  type BulkTarget,
  type Clock,
  type JobStore,
  StoreFullError,
} from '@holdfast/contract';
import { checkTransfer } from '../../queue-settings/rules/check-transfer.js';
import type { ActingPerson } from '../audit/acting-person.js';
import type { BulkOperations } from '../bulk/bulk-operations.js';
import { filterOf, missingIds, PLAN_VALID_MS, type Plan, planRequest } from '../bulk/bulk-plan.js';
import { previewTarget } from '../bulk/bulk-preview.js';
import type { BulkRunner } from '../bulk/bulk-runner.js';
import type { RequestedState } from '../bulk/operation-record.js';
import type { JobFilters } from '../checks/job-filters.js';
import { checkQueueName, rejectInternalTarget } from '../checks/queue-names.js';
import { EmptyPlanError, OperatorError } from '../operator-error.js';
import type { Redaction } from '../redaction/redaction.js';
import { withFullSearch } from '../search/full-search.js';

const RATE_DEFAULT = 50;
/** Jobs that a plan scans where counters cannot give the number. Beyond it, the plan reports a lower bound. */
const PLAN_SCAN_MAX = 1_000_000;
/** After this time, a plan stops looking for jobs that the action skips, and reports an upper bound. */
const PLAN_MS_MAX = 3000;

interface BulkOptions extends Pick<BulkOperationBody, 'ratePerSecond' | 'requestId'> {
  /** How long a deletion waits before it starts. */
  readonly undoWindowMs: number;
}

/** Bulk actions take two steps: a plan counts the jobs, then an operation processes them in the background. */
export class BulkActions {
  readonly #store: JobStore;
  readonly #redaction: Redaction;
  readonly #operations: BulkOperations;
  readonly #runner: BulkRunner;
  readonly #filters: JobFilters;
  readonly #clock: Pick<Clock, 'now'>;

  constructor(
    { store, redaction }: { readonly store: JobStore; readonly redaction: Redaction },
    operations: BulkOperations,
    runner: BulkRunner,
    filters: JobFilters,
    clock: Pick<Clock, 'now'>,
  ) {
    this.#store = store;
    this.#redaction = redaction;
    this.#operations = operations;
    this.#runner = runner;
    this.#filters = filters;
    this.#clock = clock;
  }

  /** Changes nothing. @throws OperatorError */
  async plan(
    target: BulkTarget,
    allowNewQueue = false,
    signal?: AbortSignal,
  ): Promise<{ plan: Plan; summary: BulkPlanResponse['plan'] }> {
    await this.#rejectForbidden(target);
    const store = withFullSearch(this.#store, this.#redaction, signal);
    if (target.act.kind === 'transfer') {
      await checkQueueName(store, { queue: target.act.queue, allowNewQueue }, 'act.queue');
      await checkTransfer(store, planRequest(target), target.act.queue);
    }
    const nowMs = this.#clock.now();
    const isOutOfTime = () => this.#clock.now() - nowMs >= PLAN_MS_MAX;
    const preview = await previewTarget(store, target, { scanMax: PLAN_SCAN_MAX, isOutOfTime });
    const { summary, skipped: _skipped, ...counts } = preview;
    const expiresAtMs = nowMs + PLAN_VALID_MS;
    return {
      plan: { target, ...counts, planned: summary.eligible, expiresAtMs },
      summary: { ...summary, asOfMs: nowMs, expiresAtMs },
    };
  }

  /** @throws OperatorError */
  async start(plan: Plan, by: ActingPerson, options: BulkOptions): Promise<BulkOperation> {
    const { ratePerSecond = RATE_DEFAULT, requestId = randomUUID(), undoWindowMs } = options;
    if (plan.expiresAtMs < this.#clock.now()) {
      throw new OperatorError('PLAN_EXPIRED', 'The plan has expired. Create a new plan. Nothing was changed.');
    }
    if (plan.planned === 0) throw new EmptyPlanError();
    const removes = plan.target.act.kind === 'remove';
    if (removes && by.reason === undefined) {
      throw new OperatorError('INVALID_REQUEST', 'reason is required to delete jobs. Nothing was changed.', 'reason');
    }
    // In this order, so that a job created between the two checks is caught by one of them.
    const missing = await missingIds(this.#store, plan.target);
    await this.#rejectForbidden(plan.target);
    const start = { ratePerSecond, waitMs: removes ? undoWindowMs : 0, requestId, missing };
    const operation = await this.#operations.create(plan, by, start).catch(explainDiskFull);
    this.#runner.wake();
    return operation;
  }

  /** Pauses, resumes or aborts an operation. @throws OperatorError if it is unknown or has ended */
  async requestState(id: string, requested: RequestedState, by: ActingPerson): Promise<BulkOperation> {
    const operation = await this.#operations.requestState(id, requested, by);
    this.#runner.wake();
    return operation;
  }

  /** Also applied to a submitted plan, because it comes back from the client and can be forged. */
  async #rejectForbidden(target: BulkTarget): Promise<void> {
    const filter = filterOf(target) ?? {};
    this.#filters.check(filter, 'selection.filter.payload.path');
    await rejectInternalTarget(this.#store, target);
  }
}

/** Replaces the store's advice to delete jobs, because deleting jobs may be the very request that failed. */
function explainDiskFull(error: unknown): never {
  if (!(error instanceof StoreFullError)) throw error;
  const problem = `The operation was not started: the disk at ${error.location} is too full to record it.`;
  throw new OperatorError('STORE_FULL', `${problem} Free some space or enlarge the disk, then try again.`);
}
