import { setTimeout as pause } from 'node:timers/promises';
import { Child } from '../../runner/child.js';
import type { Database } from '../../runner/databases.js';
import { uniqueName } from '../../runner/temporary-store.js';
import type { Command, Library } from './idle-application.js';

export interface Fleet {
  readonly library: Library;
  readonly database: Database;
  readonly processes: number;
  /** Every process has a processor for each of the queues. */
  readonly queues: number;
}

/** Several processes that share one store. */
export class MeasuredApplication {
  readonly fleet: Fleet;
  readonly #schema = uniqueName();
  readonly #children: Child<Command, number>[] = [];

  constructor(fleet: Fleet) {
    this.fleet = fleet;
  }

  async open(): Promise<void> {
    const { library, database, processes, queues } = this.fleet;
    const script = new URL('./idle-application.js', import.meta.url);
    for (let opened = 0; opened < processes; opened++) {
      const child = new Child<Command, number>(script, library, database.kind, database.url, this.#schema, `${queues}`);
      this.#children.push(child);
      await child.request();
    }
  }

  /** Returns the rate of all processes together. */
  async statementsPerMinute(seconds: number): Promise<number> {
    const before = await this.#count();
    await pause(seconds * 1000);
    return (60 * ((await this.#count()) - before)) / seconds;
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#children.map((child) => child.request('close')));
    await Promise.all(this.#children.map((child) => child.end()));
    await this.fleet.database.drop(this.#schema);
  }

  async #count(): Promise<number> {
    const counts = await Promise.all(this.#children.map((child) => child.request('count')));
    return counts.reduce((sum, count) => sum + count, 0);
  }
}
