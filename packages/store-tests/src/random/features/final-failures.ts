import assert from 'node:assert/strict';
import { StepFailedError, UnrecoverableError } from '@holdfast/contract';
import type { StepContext } from '@holdfast/core';
import { Operator, OperatorError } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';

const ONCE = { maxAttempts: 1 };

interface Order {
  readonly job: ModelJob;
  /** Its handler has reported the failure of `ship`, and rethrown it. */
  hasFailed?: true;
  /** Its handler rethrows the failure through the error of the callback, not the `StepFailedError`. */
  readonly throwsCause: boolean;
  reset?: 'started' | 'done';
}

/** Some handlers report a step's failure and rethrow it. Operators are warned, and can retry that step alone. */
export function finalFailures(cluster: Cluster): Feature {
  return new FinalFailures(cluster);
}

class FinalFailures implements Feature {
  readonly operations: Operation[] = [{ weight: 4, run: (process) => this.#resetStep(process) }];
  readonly #cluster: Cluster;
  readonly #orders = new Map<ModelJob, Order>();
  #handlerCatches = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get #blocked(): Order[] {
    const failed = [...this.#orders.values()].filter(({ hasFailed, reset }) => hasFailed && !reset);
    return failed.filter(({ job }) => job.status === 'dead' && !job.deletedBy);
  }

  onStored(job: ModelJob): void {
    if (job.usesSteps || job.stored.dedupe || !this.#cluster.random.chance(0.15)) return;
    job.usesSteps = true;
    this.#orders.set(job, { job, throwsCause: this.#cluster.random.chance(0.5) });
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const order = [...this.#orders.values()].find(({ job }) => job.lease?.token === context.token);
    return order && this.#run(order, context, process);
  }

  async checkIdle(): Promise<void> {
    for (const { job } of this.#blocked) {
      const plan = await operatorOf(this.#cluster).actions.selection.plan('redrive', { ids: [job.id] });
      assert(plan.finalFailures?.sample[0]?.step === 'ship', `A retry of ${describe(job)} gives no warning.`);
    }
  }

  /** Deploys a handler that catches the failure, after which an ordinary retry must end every job. */
  async recover(): Promise<void> {
    this.#handlerCatches = true;
  }

  /** Removes the audit trail of the resets, which is meant to outlast the jobs. */
  async checkDrained(): Promise<void> {
    const { store } = this.#cluster;
    const namespace = 'holdfast.activity';
    const { entries } = await store.entries({ namespace, prefix: '', limit: 1000 });
    if (entries.length > 0) await store.commit({ writes: entries.map(({ key }) => ({ namespace, key, value: null })) });
  }

  async #run(order: Order, { step, token }: StepContext, process: Process): Promise<void> {
    const { job, hasFailed, reset } = order;
    const check = (holds: boolean, problem: string) =>
      process.spawn(async () =>
        assert(holds || job.deletedBy || job.lease?.token !== token, `${job.label} ${problem}.`),
      );
    const ship = () => {
      if (order.reset) return;
      check(!hasFailed, 'repeated a final failure');
      throw new Error('No carrier.');
    };
    const [shipped] = await Promise.allSettled([step.run('ship', ship, ONCE)]);
    await step.run('report', () => check(!hasFailed, 'repeated a completed step'), { maxAttempts: null });
    if (shipped.status === 'fulfilled' || this.#handlerCatches) return;
    if (shipped.reason instanceof StepFailedError && shipped.reason.cause.message === 'No carrier.') {
      check(reset !== 'done', 'died of a step that was reset');
      order.hasFailed = true;
    }
    if (order.throwsCause && shipped.reason instanceof StepFailedError)
      throw new UnrecoverableError('No order.', { cause: shipped.reason.cause });
    throw shipped.reason;
  }

  #resetStep(process: Process): void {
    const order = this.#cluster.random.pick<Order | undefined>(this.#blocked);
    if (order === undefined) return;
    this.#cluster.log(`${process.name} retries one step of ${order.job.label}`);
    order.reset = 'started';
    const namesStep = this.#cluster.random.chance(0.5);
    process.spawn(async () => {
      try {
        const { job } = operatorOf(process).actions;
        const admin = { ...BY, role: 'admin' } as const;
        if (namesStep) await job.retryFrom(order.job.id, { step: 'ship', only: true }, admin);
        // A job that was cancelled or had lost its lease when it threw has recorded nothing to reset.
        else if (!(await job.change(order.job.id, { kind: 'redrive', resetFailedStep: true }, admin)).resettable)
          return;
        order.reset = 'done';
      } catch (error) {
        // Another operator can retry or delete the job first.
        if (!(error instanceof OperatorError)) throw error;
      }
    });
  }
}

function operatorOf({ store, clock }: Cluster | Process): Operator {
  return new Operator({ store, clock, warn: assert.fail });
}
