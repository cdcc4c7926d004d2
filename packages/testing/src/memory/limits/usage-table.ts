import type { LimitScope, Starts } from '@holdfast/contract';
import { addStart, type HoldTimes, limitKey, moveHoldBack, pruneStarts, removeStart } from '@holdfast/contract/rules';
import type { SettingsTable } from './settings-table.js';

/** The recent starts and the holds of all scopes. Call `prune` before reading them at a new time. */
export class UsageTable {
  readonly #starts = new Map<string, { readonly scope: LimitScope; readonly starts: number[] }>();
  readonly #holds = new Map<string, HoldTimes>();
  readonly #settings: SettingsTable;

  constructor(settings: SettingsTable) {
    this.#settings = settings;
  }

  /** Drops the starts that no longer count and the holds that have ended. */
  prune(wallMs: number): void {
    for (const [key, { scope, starts }] of this.#starts) {
      const { rate } = this.#settings.boundsOf(scope);
      if (rate) pruneStarts(starts, rate, wallMs);
      if (!rate || starts.length === 0) this.#starts.delete(key);
    }
    for (const [key, hold] of this.#holds) {
      moveHoldBack(hold, wallMs);
      if (hold.heldUntilMs <= wallMs) this.#holds.delete(key);
    }
  }

  starts(scope: LimitScope): Starts {
    return this.#starts.get(limitKey(scope))?.starts ?? [];
  }

  /** Records a start if the scope has a rate. */
  addStart(scope: LimitScope, cost: number, wallMs: number): void {
    if (!this.#settings.boundsOf(scope).rate) return;
    const starts = [...this.starts(scope)];
    addStart(starts, cost, wallMs);
    this.#starts.set(limitKey(scope), { scope, starts });
  }

  removeStart(scope: LimitScope, cost: number, atMs: number): void {
    removeStart(this.#starts.get(limitKey(scope))?.starts ?? [], cost, atMs);
  }

  heldUntilMs(scope: LimitScope): number | undefined {
    return this.#holds.get(limitKey(scope))?.heldUntilMs;
  }

  /** Never shortens an earlier hold. */
  hold(scope: LimitScope, heldAtMs: number, heldUntilMs: number): void {
    if (heldUntilMs > (this.heldUntilMs(scope) ?? 0)) this.#holds.set(limitKey(scope), { heldAtMs, heldUntilMs });
  }

  /** @returns whether the scope was held */
  clearHold(scope: LimitScope): boolean {
    return this.#holds.delete(limitKey(scope));
  }

  clear(): void {
    this.#starts.clear();
    this.#holds.clear();
  }
}
