import { checkOneOf, Listeners } from '@holdfast/contract/internal';
import { type JobMap, type StreamContext } from '@holdfast/core';
import { checkedNewConcurrency, checkedRun, runInFreshContext } from '@holdfast/core/internal';
import {
  type BeforeApplicationShutdown,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleInit,
} from '@nestjs/common';
import { WorkerLifecycle } from '../lifecycle/worker-lifecycle.js';
import { ProcessorCalls } from '../processor/processor-calls.js';
import {
  type DynamicWorker,
  type DynamicWorkerOptions,
  isCalledByHandlerOf,
  planDynamicWorker,
} from './dynamic-worker.js';
import { WORKER_EVENTS } from './job-scopes.js';
import { QueueWorker, type QueueWorkerReport } from './queue-worker.js';
import { type DynamicListener } from './worker-plans.js';
import { WorkerRegistry } from './worker-registry.js';

/**
 * The workers of the application, one for each queue that has processors. They start after the last
 * `onApplicationBootstrap` hook, unless `autoStart` is false, and stop before the first `onModuleDestroy` hook.
 *
 * If you call `app.listen()`, they claim no job until the application listens. If you catch an error from that call and
 * keep running, they begin after five seconds. They do not wait if you call `app.init()` first, and await a timer or
 * I/O between the two calls.
 * @example
 * app.get(HoldfastWorkers).start('mail');
 */
@Injectable()
export class HoldfastWorkers implements OnModuleInit, OnApplicationBootstrap, BeforeApplicationShutdown {
  readonly #lifecycle: WorkerLifecycle;
  readonly #registry: WorkerRegistry;
  readonly #calls: ProcessorCalls;

  constructor(lifecycle: WorkerLifecycle, registry: WorkerRegistry, calls: ProcessorCalls) {
    this.#lifecycle = lifecycle;
    this.#registry = registry;
    this.#calls = calls;
  }

  /**
   * Adds a worker without a processor class, for example for a queue per tenant. It has the connection's logging,
   * metrics, health check, `around`, `onFailure` and shutdown. It starts once the application has booted, unless the
   * connection has `workers: false`.
   * @throws InvalidArgumentError, ProcessorOptionError, ConnectionNotFoundError; WorkerClosedError during shutdown.
   * @example
   * const worker = workers.create({ queue: `sync-${tenant}`, handler: (job) => sync(job.payload) });
   */
  create<Jobs extends object = JobMap>(options: DynamicWorkerOptions<Jobs, StreamContext>): DynamicWorker<Jobs> {
    const listeners = new Set<DynamicListener>();
    const added = new Listeners<void>();
    let worker: QueueWorker | undefined;
    let isClosed = false;
    let changedConcurrency: number | undefined;
    const register = (): QueueWorker | undefined => {
      const plan = planDynamicWorker(options as DynamicWorkerOptions, this.#registry.connections, { listeners, added });
      if (isClosed || plan.connection.options.workers === false) return undefined;
      worker = new QueueWorker(plan, this.#calls);
      if (changedConcurrency !== undefined) worker.setConcurrency(changedConcurrency);
      this.#registry.add(worker);
      return worker;
    };
    // The worker outlives the request that creates it.
    runInFreshContext(() => this.#lifecycle.addWorker(options?.queue, register));
    return {
      get concurrency() {
        return changedConcurrency ?? checkedRun(options).concurrency;
      },
      set concurrency(concurrency) {
        changedConcurrency = checkedNewConcurrency(concurrency);
        worker?.setConcurrency(concurrency);
      },
      on(event, call) {
        checkOneOf('event', event, WORKER_EVENTS);
        const listener = { event, call };
        listeners.add(listener);
        added.emit();
        return () => void listeners.delete(listener);
      },
      close: async () => {
        isClosed = true;
        if (worker !== undefined) await this.#close(worker);
      },
    };
  }

  async #close(worker: QueueWorker): Promise<void> {
    const closed = worker.close().then(() => this.#registry.remove(worker));
    if (!isCalledByHandlerOf(worker.plan)) await closed;
  }

  /**
   * Starts the worker of a queue, or all workers: for those with `autoStart: false`. Called during the boot, it takes
   * effect after the last bootstrap hook. It has no effect on running workers or on a connection with `workers: false`.
   * @throws InvalidArgumentError if the queue has no processor in this application; WorkerClosedError during shutdown.
   */
  start(queue?: string, connection?: string): void {
    this.#lifecycle.start(queue, connection);
  }

  /**
   * Changes the `concurrency` of a queue's processors in this process, until it exits. A lower value does not interrupt
   * running handlers, and 0 pauses the worker.
   *
   * After about a minute, the dashboard and alerts no longer count a paused worker as a worker of its queue.
   * @throws InvalidArgumentError if the value is invalid, or the queue has no processor in this application
   */
  setConcurrency(queue: string, concurrency: number, connection?: string): void {
    this.#lifecycle.setConcurrency(queue, checkedNewConcurrency(concurrency), connection);
  }

  /** Reports each worker in this process: its job names, its state and its running handlers. */
  list(): QueueWorkerReport[] {
    return this.#registry.workers.map((worker) => worker.report());
  }

  onModuleInit(): Promise<void> {
    return this.#lifecycle.createWorkers();
  }

  onApplicationBootstrap(): void {
    for (const connection of this.#registry.connections) connection.markStarted();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.#lifecycle.stop();
  }
}
