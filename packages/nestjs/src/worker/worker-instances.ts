import { type Worker } from '@holdfast/core';
import { CLAIM_AFTER, RETIRE } from '@holdfast/core/internal';
import type { Release } from '../lifecycle/hook-waits.js';
import { type ProcessorCalls } from '../processor/processor-calls.js';
import { makeWorker } from './make-worker.js';
import { planOfName, type QueueWorkerPlan } from './worker-plans.js';

/**
 * The core workers behind one `QueueWorker`. A core worker can neither restart nor change its handlers, so the main one
 * is replaced when processors are added, and lifecycle hooks that wait for a job get temporary ones.
 */
export class WorkerInstances {
  readonly #calls: ProcessorCalls;
  readonly #open = new Set<Worker>();
  readonly #closing = new Map<Worker, Promise<void>>();
  /** By job name; `undefined` for all names. */
  readonly #temporary = new Map<string | undefined, { readonly worker: Worker; uses: number }>();
  readonly #observers: ((worker: Worker) => void)[] = [];
  #plan: QueueWorkerPlan;
  #main: Worker;
  /** Set at run time. It overrides the option, also for later workers. */
  #concurrency: number | undefined;

  /** @throws ProcessorOptionError */
  constructor(plan: QueueWorkerPlan, calls: ProcessorCalls) {
    this.#plan = plan;
    this.#calls = calls;
    this.#main = this.#create(plan);
  }

  get plan(): QueueWorkerPlan {
    return this.#plan;
  }

  get name(): string {
    return this.#main.name;
  }

  get concurrency(): number {
    return this.#main.concurrency;
  }

  /** @throws InvalidArgumentError */
  set concurrency(concurrency: number) {
    for (const worker of this.all) worker.concurrency = concurrency;
    this.#concurrency = concurrency;
  }

  /**
   * All workers that may have running handlers. Includes the main worker even when closed, because a timed-out handler
   * may still be running.
   */
  get all(): Worker[] {
    return [...new Set([this.#main, ...this.#open])];
  }

  /** Calls `observer` for each worker, present or future. */
  observe(observer: (worker: Worker) => void): void {
    this.#observers.push(observer);
    for (const worker of this.#open) observer(worker);
  }

  /** Starts the main worker, which takes over from all others. */
  start(claimAfter: Promise<void> | undefined): void {
    this.#temporary.clear();
    for (const worker of this.#open) if (worker !== this.#main) this.#retire(worker);
    this.#main[CLAIM_AFTER] = claimAfter;
    this.#main.start();
  }

  /** Does not start the new main worker. @throws ProcessorOptionError, in which case nothing has changed */
  replace(plan: QueueWorkerPlan): void {
    const previous = this.#main;
    this.#main = this.#create(plan);
    this.#plan = plan;
    this.#retire(previous);
  }

  /** Processes the jobs of one name, or of all, until released. `undefined` if the name has no handler. */
  runTemporarily(name: string | undefined): Release | undefined {
    const plan = planOfName(this.#plan, name);
    if (plan === undefined) return undefined;
    const temporary = this.#temporary.getOrInsertComputed(name, () => ({
      worker: this.#create(plan, 'temporary').start(),
      uses: 0,
    }));
    temporary.uses++;
    return async () => {
      if (--temporary.uses > 0 || this.#temporary.get(name) !== temporary) return;
      this.#temporary.delete(name);
      await this.#close(temporary.worker);
    };
  }

  async close(): Promise<void> {
    this.#temporary.clear();
    await Promise.all([...this.#open].map((worker) => this.#close(worker)));
  }

  #create(plan: QueueWorkerPlan, role: 'main' | 'temporary' = 'main'): Worker {
    const worker = makeWorker(plan, this.#calls, role);
    if (this.#concurrency !== undefined) worker.concurrency = this.#concurrency;
    this.#open.add(worker);
    for (const observe of this.#observers) observe(worker);
    return worker;
  }

  /** The worker stays open while its handlers run, so that `close` still limits them to the grace period. */
  #retire(worker: Worker): void {
    void worker[RETIRE](this.#main).then(() => (this.#open.has(worker) ? this.#close(worker) : undefined));
  }

  #close(worker: Worker): Promise<void> {
    // Also if it is already closing, so that the worker does not wait for a listener that makes this call.
    const closed = worker.close();
    const known = this.#closing.get(worker);
    if (known !== undefined) return known;
    const closing = (this.#plan.connection.overrides?.awaitWorkerClose(closed) ?? closed).finally(() => {
      this.#open.delete(worker);
      this.#closing.delete(worker);
    });
    this.#closing.set(worker, closing);
    return closing;
  }
}
