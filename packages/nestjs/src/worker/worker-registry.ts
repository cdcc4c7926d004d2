import { Injectable } from '@nestjs/common';
import { type Connection } from '../connection/connection.js';
import { type QueueWorker } from './queue-worker.js';

/** The application's connections and workers. Filled during module initialization. */
@Injectable()
export class WorkerRegistry {
  connections: readonly Connection[] = [];
  readonly #observers: ((worker: QueueWorker) => void)[] = [];
  #workers: readonly QueueWorker[] = [];

  get workers(): readonly QueueWorker[] {
    return this.#workers;
  }

  add(worker: QueueWorker): void {
    this.#workers = [...this.#workers, worker];
    for (const observer of this.#observers) observer(worker);
  }

  /** Calls `observer` for each present and future worker, because constructors may subscribe before any exists. */
  forEachWorker(observer: (worker: QueueWorker) => void): void {
    this.#observers.push(observer);
    for (const worker of this.#workers) observer(worker);
  }
}
