import { Injectable } from '@nestjs/common';
import { type Connection } from '../connection/connection.js';
import { ConnectionScheduler } from '../schedule/connection-scheduler.js';
import { type QueueWorker } from './queue-worker.js';

/**
 * The application's connections, with their schedulers and workers. Filled during module initialization.
 *
 * Connections are compared by name, because Nest's `instrument` option can give each provider of one its own proxy.
 */
@Injectable()
export class WorkerRegistry {
  readonly #observers: ((worker: QueueWorker) => void)[] = [];
  readonly #schedulerObservers: ((scheduler: ConnectionScheduler) => void)[] = [];
  #connections: readonly Connection[] = [];
  #schedulers: readonly ConnectionScheduler[] = [];
  #workers: readonly QueueWorker[] = [];

  get connections(): readonly Connection[] {
    return this.#connections;
  }

  get schedulers(): readonly ConnectionScheduler[] {
    return this.#schedulers;
  }

  get workers(): readonly QueueWorker[] {
    return this.#workers;
  }

  /** Adds a connection, unless it is known, and creates its scheduler without starting it. */
  addConnection(connection: Connection): void {
    if (this.#connections.some(({ name }) => name === connection.name)) return;
    this.#connections = [...this.#connections, connection];
    const scheduler = ConnectionScheduler.of(connection);
    if (scheduler === undefined) return;
    this.#schedulers = [...this.#schedulers, scheduler];
    for (const observer of this.#schedulerObservers) observer(scheduler);
  }

  schedulerOf({ name }: Connection): ConnectionScheduler | undefined {
    return this.#schedulers.find((scheduler) => scheduler.connection.name === name);
  }

  /** The worker of the queue's processors, and its dynamic workers. */
  workersOf({ name }: Connection, queueName: string): QueueWorker[] {
    return this.#workers.filter((worker) => worker.connection.name === name && worker.queueName === queueName);
  }

  add(worker: QueueWorker): void {
    this.#workers = [...this.#workers, worker];
    for (const observer of this.#observers) observer(worker);
  }

  remove(worker: QueueWorker): void {
    this.#workers = this.#workers.filter((other) => other !== worker);
  }

  /** Calls `observer` for each present and future worker, because constructors may subscribe before any exists. */
  forEachWorker(observer: (worker: QueueWorker) => void): void {
    this.#observers.push(observer);
    for (const worker of this.#workers) observer(worker);
  }

  /** Calls `observer` for each present and future scheduler. */
  forEachScheduler(observer: (scheduler: ConnectionScheduler) => void): void {
    this.#schedulerObservers.push(observer);
    for (const scheduler of this.#schedulers) observer(scheduler);
  }
}
