import { SparseColumn } from '../collections/sparse-column.js';
import { KeyIndex, NO_KEY } from '../dedupe/key-index.js';

export const NO_GROUP = NO_KEY;

/**
 * Numbers the groups, each a (queue, key) pair, and records the group of each job. Numbers are small and dense, so
 * other tables can use them as row numbers. A group exists while it has references: one for each job in the table,
 * finished or not, and one for each `use`. Its number is reused afterwards.
 *
 * A group takes about 30 bytes plus its key, and a job 4 bytes once any job has a group.
 */
export class GroupTable {
  readonly #index: KeyIndex;
  /** Indexed by slot. */
  readonly #groups = new SparseColumn('words');

  /** The result of the last `keyOf`, because a claim asks for the same key several times. */
  #decodedGroup = NO_GROUP;
  #decodedKey = '';
  /** The length of the longest key so far. */
  keyBytesMax = 0;

  /** @param seed see KeyIndex */
  constructor(seed: number) {
    this.#index = new KeyIndex(seed);
  }

  /** Every group number in use is below this. */
  get end(): number {
    return this.#index.end;
  }

  /** @returns the job's group, or NO_GROUP */
  of(slot: number): number {
    return this.#groups.at(slot);
  }

  keyOfJob(slot: number): string | undefined {
    const group = this.#groups.at(slot);
    return group === NO_GROUP ? undefined : this.keyOf(group);
  }

  keyOf(group: number): string {
    if (group !== this.#decodedGroup) this.#decodedKey = this.#index.textOf(group);
    this.#decodedGroup = group;
    return this.#decodedKey;
  }

  queueOf(group: number): string {
    return this.#index.queueOf(group);
  }

  /** @returns the group's number, or NO_GROUP */
  find(queue: string, key: string): number {
    return this.#index.find(queue, key);
  }

  /** Adds a reference to the group, which is created if necessary. @returns its number */
  use(queue: string, key: string): number {
    this.keyBytesMax = Math.max(this.keyBytesMax, Buffer.byteLength(key));
    return this.#index.use(queue, key);
  }

  useAgain(group: number): void {
    this.#index.useAgain(group);
  }

  release(group: number): void {
    this.#index.release(group);
    this.#decodedGroup = NO_GROUP;
  }

  /** Moves the job to a group, or out of its group if there is no `key`. */
  assign(slot: number, queue: string, key: string | undefined): void {
    // Added before the old reference is released, so that a job that stays in its group keeps the number.
    const group = key === undefined ? NO_GROUP : this.use(queue, key);
    this.unassign(slot);
    if (group !== NO_GROUP) this.#groups.set(slot, group);
  }

  unassign(slot: number): void {
    const group = this.#groups.at(slot);
    if (group === NO_GROUP) return;
    this.#groups.set(slot, NO_GROUP);
    this.release(group);
  }

  /** Returns a test for jobs whose group has this key, in any queue. It is valid until the table changes. */
  hasKey(key: string): (slot: number) => boolean {
    const byQueue = new Map<string, number>();
    return (slot) => {
      const group = this.#groups.at(slot);
      if (group === NO_GROUP) return false;
      const queue = this.queueOf(group);
      if (!byQueue.has(queue)) byQueue.set(queue, this.find(queue, key));
      return byQueue.get(queue) === group;
    };
  }
}
