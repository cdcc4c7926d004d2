import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type BootStores } from './boot-stores.js';

/** By path: the application in this process that has the store open or is opening it. */
const HOLDERS = new Map<string, BootStores>();

/** Tracks which application in this process holds a store's location, if the store source names one. */
export class StoreLocation {
  readonly #path: string | undefined;
  readonly #application: BootStores;

  constructor(location: unknown, application: BootStores) {
    this.#path = typeof location === 'string' ? pathOf(location) : undefined;
    this.#application = application;
  }

  /** Another application in this process that holds this location. */
  get holder(): BootStores | undefined {
    const holder = this.#path === undefined ? undefined : HOLDERS.get(this.#path);
    return holder === this.#application ? undefined : holder;
  }

  /** Call it before opening, which takes the location only if it is free, and again after, which always takes it. */
  take(isOpen: boolean): void {
    if (this.#path !== undefined && (isOpen || !HOLDERS.has(this.#path))) HOLDERS.set(this.#path, this.#application);
  }

  release(): void {
    if (this.#path !== undefined && HOLDERS.get(this.#path) === this.#application) HOLDERS.delete(this.#path);
  }
}

/** Resolved immediately, so that a later `process.chdir` has no effect. */
function pathOf(location: string): string {
  return URL.canParse(location) && location.startsWith('file:') ? fileURLToPath(location) : resolve(location);
}
