import type { JobStore, NewJob } from '@holdfast/contract';
import { hiddenDifference } from '@holdfast/contract/internal';
import { knownName, nearMiss } from '@holdfast/contract/internal/filter';
import type { ValidLine } from '../../job-files/import-lines.js';
import { Limits } from '../../queue-settings/limits/limits.js';

/** Each new name is compared with this many earlier ones at most. */
const NAMES_MAX = 200;
const WARNINGS_MAX = 20;

/** Collects what a valid file may do that its author does not expect. */
export class ImportWarnings {
  readonly #warnings: string[] = [];
  readonly #names = new Map<string, string[]>();
  /** By queue and group: the first line that is skipped although its job still has to run. */
  readonly #skippedLines = new Map<string, number>();
  /** By queue: the first case of overtaking. It matters only if the queue is ordered. */
  readonly #overtakings = new Map<string, string>();
  #droppedKeys = 0;

  checkNames({ line, job }: ValidLine): void {
    this.#checkName(line, 'queue', '', job.queue);
    this.#checkName(line, 'job name', job.queue, job.name);
    if (job.group !== undefined) this.#checkName(line, 'group', job.queue, job.group);
  }

  leftOut({ line, job, state }: ValidLine): void {
    if (job.group === undefined || state === 'completed' || state === 'cancelled') return;
    if (!this.#skippedLines.has(groupOf(job))) this.#skippedLines.set(groupOf(job), line);
  }

  imported({ line, job, businessKey }: ValidLine, keepsKey: boolean): void {
    if (businessKey !== undefined && !keepsKey) this.#droppedKeys++;
    const skipped = this.#skippedLines.get(groupOf(job));
    if (skipped === undefined || this.#overtakings.has(job.queue)) return;
    const problem = `Line ${line} overtakes the skipped line ${skipped} in their ordered group.`;
    this.#overtakings.set(
      job.queue,
      `${problem} Use "holdfast move" to keep the order of ${JSON.stringify(job.queue)}.`,
    );
  }

  async list(store: JobStore): Promise<string[]> {
    const warnings = [...this.#warnings];
    for (const [queue, warning] of this.#overtakings) {
      // A new queue may yet be declared as ordered.
      const isNew = (await store.queues([queue])).length === 0;
      if (isNew || (await new Limits(store).declared(queue)).groups?.ordered) warnings.push(warning);
    }
    if (this.#droppedKeys > 0) {
      const problem = `The business keys of ${this.#droppedKeys} of these jobs are dropped, so they can be enqueued again.`;
      warnings.push(`${problem} To keep them, use --keep-keys, or keepKeys=true in the REST API.`);
    }
    return warnings;
  }

  #checkName(line: number, kind: 'queue' | 'job name' | 'group', queue: string, name: string): void {
    const names = this.#names.get(`${kind}/${queue}`) ?? [];
    if (names.length === NAMES_MAX || names.includes(name) || this.#warnings.length === WARNINGS_MAX) return;
    // Groups are often ids, which resemble each other by design.
    const similar = kind === 'group' ? knownName(name, names) : nearMiss(name, names);
    this.#names.set(`${kind}/${queue}`, [...names, name]);
    if (similar === undefined) return;
    this.#warnings.push(
      `Line ${line} has the ${kind} ${JSON.stringify(name)}. Did you mean ${JSON.stringify(similar)}, as on an earlier line?${hiddenDifference(name, similar)}`,
    );
  }
}

function groupOf({ queue, group }: NewJob): string {
  return JSON.stringify([queue, group]);
}
