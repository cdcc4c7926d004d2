import assert from 'node:assert/strict';
import type { StepContext } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { ModelJob } from '../model.js';
import type { Process } from '../process.js';

export interface Attempt {
  readonly context: StepContext;
  readonly process: Process;
  /** The steps that had returned before the claim. */
  readonly recorded: ReadonlySet<string>;
}

/** What the steps of one job have returned, which must be the same in every run. */
export class StepResults {
  readonly job: ModelJob;
  readonly label: string;
  readonly byName = new Map<string, string>();
  readonly #cluster: Cluster;

  constructor(cluster: Cluster, job: ModelJob) {
    this.job = job;
    this.label = job.label;
    this.#cluster = cluster;
  }

  /** The steps of a deleted or replaced job are discarded, even if a handler that has lost its lease still runs. */
  get isDiscarded(): boolean {
    return this.job.deletedBy !== undefined || this.job.label !== this.label;
  }

  holdsLease({ context }: Attempt): boolean {
    return this.job.status === 'leased' && this.job.lease?.token === context.token;
  }

  returned(name: string, value: unknown): void {
    const text = JSON.stringify(value);
    if (!this.byName.has(name)) {
      this.byName.set(name, text);
      this.log(name, `is ${text}`);
    }
    this.check(text === this.byName.get(name), name, `changed to ${text}`);
  }

  /** Fails the run without throwing, because a step or a generated `catch` would hide the error. */
  check(holds: boolean, name: string, problem: string): void {
    if (holds || this.isDiscarded) return;
    this.#cluster.processes[0]!.spawn(async () => assert.fail(`The step "${name}" of ${this.label} ${problem}.`));
  }

  log(name: string, event: string): void {
    this.#cluster.log(`  ${this.label}: ${name} ${event}`);
  }
}
