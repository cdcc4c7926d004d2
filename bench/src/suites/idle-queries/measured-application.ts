import process from 'node:process';
import { setTimeout as pause } from 'node:timers/promises';
import { Child } from '../../runner/child.js';
import type { Database } from '../../runner/databases.js';
import type { Command } from './idle-application.js';

/** Several processes that share one store. */
export class MeasuredApplication {
  readonly database: Database;
  readonly processes: number;
  readonly #schema: string;
  readonly #children: Child<Command, number>[] = [];

  constructor(database: Database, processes: number) {
    this.database = database;
    this.processes = processes;
    this.#schema = `hf_idle_${process.pid}_${processes}`;
  }

  async open(queues: number): Promise<void> {
    const { kind, url } = this.database;
    const script = new URL('./idle-application.js', import.meta.url);
    for (let opened = 0; opened < this.processes; opened++) {
      const child = new Child<Command, number>(script, kind, url, this.#schema, String(queues));
      this.#children.push(child);
      await child.request();
    }
  }

  /** Returns the rate of all processes together. */
  async statementsPerSecond(seconds: number): Promise<number> {
    const before = await this.#count();
    await pause(seconds * 1000);
    return ((await this.#count()) - before) / seconds;
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#children.map((child) => child.request('close')));
    await Promise.all(this.#children.map((child) => child.end()));
    await this.database.drop(this.#schema);
  }

  async #count(): Promise<number> {
    const counts = await Promise.all(this.#children.map((child) => child.request('count')));
    return counts.reduce((sum, count) => sum + count, 0);
  }
}
