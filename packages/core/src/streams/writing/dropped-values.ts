import { hash } from 'node:crypto';
import type { StoredValue } from '../../steps/storage/step-records.js';
import { type DroppedGroup, GAP, hasSameOwner, type Owner } from '../storage/stream-records.js';

/** Counts the values that were dropped from the start of a stream, by owner. */
export class DroppedValues {
  count = 0;
  gaps = 0;
  readonly #groups = new Map<string, DroppedGroup>();
  /** How many of a group's last values are stale. */
  readonly #stale = new Map<DroppedGroup, number>();
  /** The group of the last dropped value, which usually has the next one too. */
  #latest: DroppedGroup | undefined;

  constructor(groups: readonly DroppedGroup[]) {
    for (const group of groups) {
      this.#groups.set(keyOf(group), group);
      this.count += group.count;
      this.gaps += group.gaps;
    }
  }

  get groups(): DroppedGroup[] {
    return [...this.#groups.values()];
  }

  get hasStale(): boolean {
    return this.#stale.size > 0;
  }

  /** @param data Absent for values that a backlog has discarded. */
  add({ step, place }: Owner, count: number, data: StoredValue | undefined): void {
    if (!hasSameOwner({ step, place }, this.#latest) || this.#latest!.count === 0) {
      const create = () => ({ step, place, count: 0, gaps: 0, first: data && hashOf(data) });
      this.#latest = this.#groups.getOrInsertComputed(keyOf({ step, place }), create);
    }
    const group = this.#latest!;
    group.count += count;
    this.count += count;
    group.gaps += Number(data === GAP);
    this.gaps += Number(data === GAP);
  }

  remove(owner: Owner, count: number): void {
    const group = this.#groups.get(keyOf(owner))!;
    group.count -= count;
    this.count -= count;
    if (group.count > 0) return;
    this.gaps -= group.gaps;
    this.#groups.delete(keyOf(owner));
  }

  staleOf(group: DroppedGroup): number {
    return this.#stale.get(group) ?? 0;
  }

  makeStale(group: DroppedGroup, count: number): void {
    if (count > 0) this.#stale.set(group, this.staleOf(group) + count);
  }

  /** Removes the stale values of some owners. Returns whether there were any. */
  removeStale(includes: (owner: Owner) => boolean): boolean {
    const before = this.count;
    for (const [group, count] of this.#stale) {
      if (!includes(group)) continue;
      this.remove(group, count);
      this.#stale.delete(group);
    }
    return this.count < before;
  }
}

export function hashOf(data: StoredValue): string {
  return hash('sha256', data, 'base64url').slice(0, 12);
}

export function keyOf({ step, place }: Owner): string {
  return JSON.stringify([step, place]);
}
