import process from 'node:process';
import { Child } from '../../runner/child.js';
import type { Database } from '../../runner/databases.js';
import type { Command, Reply } from './idle-application.js';
import { STATEMENT_KINDS } from './statement-kinds.js';

/** Several processes that share one store. */
export class MeasuredApplication {
  readonly database: Database;
  readonly processes: number;
  readonly #schema: string;
  readonly #children: Child<Command, Reply>[] = [];

  constructor(database: Database, processes: number) {
    this.database = database;
    this.processes = processes;
    this.#schema = `hf_idle_${process.pid}_${processes}`;
  }

  async open(): Promise<void> {
    const { kind, url } = this.database;
    const script = new URL('./idle-application.js', import.meta.url);
    for (let opened = 0; opened < this.processes; opened++) {
      const child = new Child<Command, Reply>(script, kind, url, this.#schema);
      this.#children.push(child);
      await child.request();
    }
  }

  /** Returns the statements that all processes have sent since the last call. */
  async count(): Promise<Reply> {
    const sum: Reply = {};
    for (const statements of await Promise.all(this.#children.map((child) => child.request('count')))) {
      for (const kind of STATEMENT_KINDS) sum[kind] = (sum[kind] ?? 0) + (statements[kind] ?? 0);
    }
    return sum;
  }

  async close(): Promise<void> {
    await Promise.all(this.#children.map((child) => child.request('close').catch(() => child.end())));
    await this.database.drop(this.#schema);
  }
}
