import { type JobStore } from '@holdfast/contract';
import { markUnderlyingStore, underlyingStore } from '@holdfast/contract/internal';

/** The part of a `StoreLocation` that is needed once its store is closed. */
interface HeldLocation {
  release(): void;
}

const BY_APPLICATION = new WeakMap<object, BootStores>();

/**
 * Tracks the stores that an application opens during its boot, and closes them all if the boot fails. Otherwise their
 * threads would keep the process alive and their directories locked.
 *
 * Nest does not report boot failures outside Holdfast, such as an unknown provider or a hook that throws. The stores
 * then stay open until the process exits or another application in it needs their directory: see `releaseIfNotStarted`.
 */
export class BootStores {
  readonly #open = new Map<JobStore, HeldLocation | undefined>();
  #failure: { readonly error: unknown } | undefined;
  #isBooted = false;
  #isStarted = false;

  /** @param application any object that all modules of the application share */
  static of(application: object): BootStores {
    const known = BY_APPLICATION.get(application);
    if (known !== undefined) return known;
    const stores = new BootStores();
    BY_APPLICATION.set(application, stores);
    return stores;
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  /** @throws the error of `opening`, or the error that failed the boot in the meantime, after closing the store */
  async add(opening: Promise<JobStore>, location?: HeldLocation): Promise<JobStore> {
    let store: JobStore;
    try {
      store = await opening;
    } catch (error) {
      location?.release();
      return this.fail(error);
    }
    // Nest's `instrument` option can wrap the store in a proxy before it is injected.
    markUnderlyingStore(store);
    this.#open.set(store, location);
    if (this.#failure === undefined) return store;
    await this.#closeAll();
    throw this.#failure.error;
  }

  /** From now on, an error only fails the lazily loaded module that caused it. @throws the boot error, if any */
  markBooted(): void {
    this.#check();
    this.#isBooted = true;
  }

  /** From now on, no other application can take the stores over. @throws the boot error, if any */
  markStarted(): void {
    this.#check();
    this.#isStarted = true;
  }

  /** Stops tracking a store that the application has closed. */
  closed(store: JobStore): void {
    for (const [open, location] of this.#open) {
      if (underlyingStore(open) !== underlyingStore(store)) continue;
      location?.release();
      this.#open.delete(open);
    }
  }

  /** Closes all stores, unless the boot has finished. @throws `error` */
  async fail(error: unknown): Promise<never> {
    if (!this.#isBooted) {
      this.#failure ??= { error };
      await this.#closeAll();
    }
    throw error;
  }

  /**
   * Called when another application in this process needs one of these stores' directories. If this application has not
   * started, its boot is assumed to have failed: its stores are closed, and if the boot does continue, it fails with
   * `error`.
   * @returns whether the stores were closed
   */
  async releaseIfNotStarted(error: Error): Promise<boolean> {
    if (this.#isStarted || this.#failure !== undefined) return false;
    this.#failure = { error };
    await this.#closeAll();
    return true;
  }

  #check(): void {
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Ignores errors from closing, which would mask the boot error. */
  async #closeAll(): Promise<void> {
    const open = [...this.#open];
    this.#open.clear();
    await Promise.allSettled(open.map(([store]) => store.close()));
    for (const [, location] of open) location?.release();
  }
}
