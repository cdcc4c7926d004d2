import {
  type BeforeApplicationShutdown,
  Injectable,
  type OnApplicationBootstrap,
  type OnModuleInit,
} from '@nestjs/common';
import { WorkerLifecycle } from '../lifecycle/worker-lifecycle.js';
import { type QueueWorkerReport } from './queue-worker.js';
import { WorkerRegistry } from './worker-registry.js';

/**
 * The workers of the application, one for each queue that has processors. They start after the last
 * `onApplicationBootstrap` hook, unless `autoStart` is false, and stop before the first `onModuleDestroy` hook.
 * @example
 * app.get(HoldfastWorkers).start('mail');
 */
@Injectable()
export class HoldfastWorkers implements OnModuleInit, OnApplicationBootstrap, BeforeApplicationShutdown {
  readonly #lifecycle: WorkerLifecycle;
  readonly #registry: WorkerRegistry;

  constructor(lifecycle: WorkerLifecycle, registry: WorkerRegistry) {
    this.#lifecycle = lifecycle;
    this.#registry = registry;
  }

  /**
   * Starts the worker of a queue, or all workers: for those with `autoStart: false`. Called during the boot, it takes
   * effect after the last bootstrap hook. It has no effect on running workers or on a connection with `workers: false`.
   * @throws InvalidArgumentError if the queue has no processor in this application; WorkerClosedError during shutdown.
   */
  start(queue?: string, connection?: string): void {
    this.#lifecycle.start(queue, connection);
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
