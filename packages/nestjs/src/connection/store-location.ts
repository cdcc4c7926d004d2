import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type BootStores } from './boot-stores.js';

/** By path: the connections in this process that have the store open or are opening it, oldest first. */
const USERS = new Map<string, Set<StoreLocation>>();

/** Tracks which applications in this process use a store's location, if the store source names one. */
export class StoreLocation {
  readonly #path: string | undefined;
  readonly #application: BootStores;
  #isOpen = false;

  constructor(location: unknown, application: BootStores) {
    this.#path = typeof location === 'string' ? pathOf(location) : undefined;
    this.#application = application;
  }

  /** The other applications in this process that have this location open or, if none has, are first to open it. */
  get holders(): BootStores[] {
    const users = this.#users;
    const open = users.filter((user) => user.#isOpen);
    const holders = (open.length > 0 ? open : users.slice(0, 1)).map((user) => user.#application);
    return holders.filter((application) => application !== this.#application);
  }

  /** Whether another connection of the same application has this location open. */
  get isOpenInApplication(): boolean {
    return this.#users.some((user) => user !== this && user.#isOpen && user.#application === this.#application);
  }

  /** Call it before opening, and again once the store is open. */
  take(isOpen: boolean): void {
    this.#isOpen = isOpen;
    if (this.#path !== undefined) USERS.set(this.#path, new Set(this.#users).add(this));
  }

  release(): void {
    if (this.#path === undefined) return;
    const users = USERS.get(this.#path);
    users?.delete(this);
    if (users?.size === 0) USERS.delete(this.#path);
  }

  get #users(): StoreLocation[] {
    return this.#path === undefined ? [] : [...(USERS.get(this.#path) ?? [])];
  }
}

/** Resolved immediately, so that a later `process.chdir` has no effect. */
function pathOf(location: string): string {
  return URL.canParse(location) && location.startsWith('file:') ? fileURLToPath(location) : resolve(location);
}
