import type { JobColumns } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import type { KeyTable } from './key-table.js';

/**
 * Finds the dead jobs whose dedupe key a newer job has had. KeyTable knows the unfinished holders of a key, and this
 * class all other jobs that were enqueued with it.
 */
export class KeyHistory {
  /** The dead jobs for which the engine has yet to write `RunMeta.superseded`. */
  readonly unrecorded = new Set<number>();
  readonly #jobs: Pick<JobColumns, 'id' | 'state'>;
  readonly #keys: KeyTable;
  readonly #queueOf: (slot: number) => string;
  readonly #keyTexts = new Map<number, string>();
  /** By key, in any queue: the dead jobs that no deleted job has superseded yet. */
  readonly #dead = new Map<string, Set<number>>();

  constructor(jobs: Pick<JobColumns, 'id' | 'state'>, keys: KeyTable, queueOf: (slot: number) => string) {
    this.#jobs = jobs;
    this.#keys = keys;
    this.#queueOf = queueOf;
  }

  /** Call before a job stops being a holder, and with the key for one that never becomes a holder. */
  remember(slot: number, key = this.#keys.keyOf(slot)): void {
    if (key !== undefined) this.#keyTexts.set(slot, key);
  }

  has(slot: number): boolean {
    return this.#keyTexts.has(slot);
  }

  died(slot: number): void {
    const key = this.#keyTexts.get(slot);
    if (key !== undefined) this.#dead.getOrInsertComputed(key, () => new Set()).add(slot);
  }

  leftDead(slot: number): void {
    const key = this.#keyTexts.get(slot);
    if (key === undefined) return;
    this.#leaveDead(slot, key);
    this.unrecorded.delete(slot);
  }

  /** Call before the table deletes a job. */
  forget(slot: number): void {
    const key = this.#keyTexts.size === 0 ? undefined : this.#keyTexts.get(slot);
    if (key === undefined) return;
    const { id, state } = this.#jobs;
    this.#keyTexts.delete(slot);
    if (state[slot] !== STATE.completed) return;
    for (const older of this.#dead.get(key) ?? []) {
      if (id[older]! > id[slot]! || this.#queueOf(older) !== this.#queueOf(slot)) continue;
      this.#leaveDead(older, key);
      this.unrecorded.add(older);
    }
  }

  /** Those of these dead jobs whose key a newer job in the table has had, unless that job is cancelled. */
  supersededAmong(slots: readonly number[]): Set<number> {
    const { id, state } = this.#jobs;
    const keyed = slots.filter((slot) => this.has(slot));
    const newestIds = new Map(keyed.map((slot) => [this.#keyTexts.get(slot)!, new Map<string, number>()]));
    if (keyed.length === 0) return new Set();
    this.#keyTexts.forEach((key, slot) => {
      const byQueue = newestIds.get(key);
      if (byQueue === undefined || state[slot] === STATE.cancelled) return;
      const queue = this.#queueOf(slot);
      byQueue.set(queue, Math.max(id[slot]!, byQueue.get(queue) ?? 0));
    });
    const isSuperseded = (slot: number): boolean => {
      const [queue, key] = [this.#queueOf(slot), this.#keyTexts.get(slot)!];
      if (newestIds.get(key)!.get(queue)! > id[slot]!) return true;
      return this.#keys.holders(queue, key).some((holder) => id[holder]! > id[slot]!);
    };
    return new Set(keyed.filter(isSuperseded));
  }

  #leaveDead(slot: number, key: string): void {
    const dead = this.#dead.get(key);
    if (dead?.delete(slot) && dead.size === 0) this.#dead.delete(key);
  }
}
