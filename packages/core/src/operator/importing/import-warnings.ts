import { hiddenDifference } from '@holdfast/contract/internal';
import { knownName, nearMiss } from '@holdfast/contract/internal/filter';
import type { SelectedLine } from './line-selector.js';

/** Each new name is compared with this many earlier ones at most. */
const NAMES_MAX = 200;
const WARNINGS_MAX = 20;

/** Collects what a valid file may do that its author does not expect. */
export class ImportWarnings {
  readonly list: string[] = [];
  readonly #knownQueues: readonly string[];
  readonly #names = new Map<string, string[]>();
  readonly #overtakenQueues = new Set<string>();

  constructor(knownQueues: readonly string[]) {
    this.#knownQueues = knownQueues;
  }

  check({ line, job, mayOvertake }: SelectedLine): void {
    this.#checkName(line, 'queue', '', job.queue);
    this.#checkName(line, 'job name', job.queue, job.name);
    if (job.group !== undefined) this.#checkName(line, 'group', job.queue, job.group);
    if (mayOvertake !== undefined) this.#reportOvertaking(line, mayOvertake, job.queue);
  }

  /** Only a new queue may yet be declared as ordered. */
  #reportOvertaking(line: number, skipped: number, queue: string): void {
    if (this.#knownQueues.includes(queue) || this.#overtakenQueues.has(queue)) return;
    this.#overtakenQueues.add(queue);
    const problem = `Line ${line} overtakes the skipped line ${skipped} in their group.`;
    this.list.push(`${problem} If the groups of ${JSON.stringify(queue)} are ordered, start your application first.`);
  }

  #checkName(line: number, kind: 'queue' | 'job name' | 'group', queue: string, name: string): void {
    const names = this.#names.get(`${kind}/${queue}`) ?? [];
    if (names.length === NAMES_MAX || names.includes(name) || this.list.length >= WARNINGS_MAX) return;
    // Groups are often ids, which resemble each other by design.
    const similar = kind === 'group' ? knownName(name, names) : nearMiss(name, names);
    this.#names.set(`${kind}/${queue}`, [...names, name]);
    if (similar === undefined) return;
    this.list.push(
      `Line ${line} has the ${kind} ${JSON.stringify(name)}. Did you mean ${JSON.stringify(similar)}, as on an earlier line?${hiddenDifference(name, similar)}`,
    );
  }
}
