import assert from 'node:assert/strict';
import {
  type LeaseToken,
  StepFailedError,
  StepUsageError,
  StoreFullError,
  UnrecoverableError,
} from '@holdfast/contract';
import type { StepContext } from '@holdfast/core';
import { Operator, OperatorError } from '@holdfast/core/internal/operator';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY, STEP_RETRIES } from '../scenario.js';
import type { Call } from '../store-calls.js';

const ONCE = { maxAttempts: 1 };

interface Order {
  readonly job: ModelJob;
  /** Its handler has reported the failure of `ship`, and rethrown it. */
  hasFailed?: true;
  /** Its handler rethrows the failure through the error of the callback, not the `StepFailedError`. */
  readonly throwsCause: boolean;
  reset?: 'started' | 'done';
}

/** A job whose handler does not await its step `mail`, which fails until the job has died of that. */
interface Mailing {
  readonly job: ModelJob;
  hasDied?: true;
  isSent?: true;
}

/**
 * Some handlers report a step's failure and rethrow it. Operators are warned, and can retry that step alone. Others
 * never await a step that fails. Their jobs are dead at once, and an ordinary retry runs that step.
 */
export function finalFailures(cluster: Cluster): Feature {
  return new FinalFailures(cluster);
}

class FinalFailures implements Feature {
  readonly operations: Operation[] = [{ weight: 4, run: (process) => this.#resetStep(process) }];
  readonly #cluster: Cluster;
  readonly #orders = new Map<ModelJob, Order>();
  readonly #mailings = new Map<ModelJob, Mailing>();
  /** By the runs that have called their handlers, which those in a chunk do not. */
  readonly #mailingRuns = new Map<LeaseToken, Mailing>();
  #handlerCatches = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  get #blocked(): Order[] {
    const failed = [...this.#orders.values()].filter(({ hasFailed, reset }) => hasFailed && !reset);
    return failed.filter(({ job }) => job.status === 'dead' && !job.deletedBy);
  }

  onStored(job: ModelJob): void {
    const { random } = this.#cluster;
    if (job.usesSteps || job.stored.dedupe || !random.chance(0.2)) return;
    job.usesSteps = true;
    if (random.chance(0.25)) this.#mailings.set(job, { job });
    else this.#orders.set(job, { job, throwsCause: random.chance(0.5) });
  }

  onCall({ method, args, result }: Call): void {
    if (method !== 'ack' && method !== 'fail') return;
    for (const [index, item] of args[0].entries()) {
      const mailing = this.#mailingRuns.get(item.token);
      if (mailing === undefined || result[index] !== 'ok') continue;
      const { job, hasDied, isSent } = mailing;
      if (!('error' in item))
        assert(isSent, `${job.label} is completed, although a step that it did not await failed.`);
      else if (item.error.class === StepUsageError.name) {
        assert(item.then === 'dead', `${describe(job)} is retried after a step that it did not await has failed.`);
        assert(!hasDied, `The retry of ${describe(job)} did not run the step that it had not awaited.`);
        mailing.hasDied = true;
      }
    }
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const isClaimed = ({ job }: Order | Mailing) => job.lease?.token === context.token;
    const mailing = this.#mailings.values().find(isClaimed);
    if (mailing) return this.#runMailing(mailing, context);
    const order = this.#orders.values().find(isClaimed);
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

  async #runMailing(mailing: Mailing, { step, token }: StepContext): Promise<void> {
    const { random } = this.#cluster;
    this.#mailingRuns.set(token, mailing);
    const mail = () => {
      if (!mailing.hasDied) throw new Error('No mail server.');
      mailing.isSent = true;
    };
    void step.run('mail', mail, random.pick([ONCE, STEP_RETRIES]));
    // A later step makes a failure final only if the handler has seen it.
    if (random.chance(0.5)) await step.run('archive', () => {}, { maxAttempts: null });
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
        // Another operator can retry or delete the job first, and the disk can be full.
        if (!(error instanceof OperatorError || error instanceof StoreFullError)) throw error;
      }
    });
  }
}

function operatorOf({ store, clock }: Cluster | Process): Operator {
  return new Operator({ store, clock, warn: assert.fail });
}
