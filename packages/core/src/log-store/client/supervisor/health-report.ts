import type { StoreHealth } from '@holdfast/contract';
import { Listeners } from '@holdfast/contract/internal';

export type HealthListener = (health: StoreHealth) => void;

/** The current health of a store, and the listeners for changes to it. */
export class HealthReport {
  #health: StoreHealth = { status: 'opening', detail: 'The store is opening.', reopened: 0 };
  readonly #listeners = new Listeners<StoreHealth>();

  get now(): StoreHealth {
    return this.#health;
  }

  change(next: Omit<StoreHealth, 'reopened'> & { readonly reopened?: number }): void {
    this.#health = { reopened: this.#health.reopened, ...next };
    this.#listeners.emit(this.#health);
  }

  /** Returns a function that removes the listener. */
  onChange(listener: HealthListener): () => void {
    return this.#listeners.add(listener);
  }
}
