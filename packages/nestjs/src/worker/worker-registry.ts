import { Injectable } from '@nestjs/common';
import { type Connection } from '../connection/connection.js';
import { type QueueWorker } from './queue-worker.js';

/** The application's connections and workers. Filled during module initialization. */
@Injectable()
export class WorkerRegistry {
  connections: readonly Connection[] = [];
  readonly #meetWorkers: ((worker: QueueWorker) => void)[] = [];
  #workers: readonly QueueWorker[] = [];

  get workers(): readonly QueueWorker[] {
    return this.#workers;
  }

  add(worker: QueueWorker): void {
    this.#workers = [...this.#workers, worker];
    for (const meet of this.#meetWorkers) meet(worker);
  }

  /** Calls `observer` for each present and future worker, because constructors may subscribe before any exists. */
  forEachWorker(meet: (worker: QueueWorker) => void): void {
    this.#meetWorkers.push(meet);
    for (const worker of this.#workers) meet(worker);
  }
}
