import type { Entry, EntryPage, JobStore } from '@holdfast/contract';
import { readKeys } from '@holdfast/contract/internal';
import { afterMicrotasks } from '../../runtime/delays.js';
import { FLOWS_NAMESPACE } from './flow-keys.js';

/**
 * Reads the entries of flows for one operation. It reads each key once, and combines concurrent loads into one store
 * call, so that code which handles one flow can run for a thousand at once.
 */
export class EntryLoader {
  /** Set if a read failed, which distinguishes a failure of the store from an entry that cannot be decoded. */
  failure: { readonly error: unknown } | undefined;
  readonly #store: JobStore;
  readonly #loaded = new Map<string, Entry | undefined>();
  #next: { readonly keys: Set<string>; readonly read: Promise<void> } | undefined;

  constructor(store: JobStore) {
    this.#store = store;
  }

  async load(keys: readonly string[]): Promise<void> {
    const missing = keys.filter((key) => !this.#loaded.has(key));
    if (missing.length === 0) return;
    this.#next ??= { keys: new Set(), read: this.#readSoon() };
    for (const key of missing) this.#next.keys.add(key);
    await this.#next.read;
  }

  /** Returns `undefined` if the entry did not exist when it was loaded. */
  get(key: string): Entry | undefined {
    return this.#loaded.get(key);
  }

  list(prefix: string, limit: number): Promise<EntryPage> {
    return this.read((store) => store.entries({ namespace: FLOWS_NAMESPACE, prefix, limit }));
  }

  /** Runs other reads, and notes any error as a failure of the store. */
  async read<Result>(read: (store: JobStore) => Promise<Result>): Promise<Result> {
    try {
      return await read(this.#store);
    } catch (error) {
      this.failure = { error };
      throw error;
    }
  }

  /** Returns `undefined` if the work failed because its flow is gone or cannot be decoded. */
  unlessDamaged<Result>(work: Promise<Result>): Promise<Result | undefined> {
    return work.catch(() => (this.failure === undefined ? undefined : Promise.reject(this.failure.error)));
  }

  async #readSoon(): Promise<void> {
    await afterMicrotasks();
    const keys = [...this.#next!.keys];
    this.#next = undefined;
    const { entries } = await this.read((store) => readKeys(store, FLOWS_NAMESPACE, keys));
    for (const key of keys) this.#loaded.set(key, undefined);
    for (const entry of entries) this.#loaded.set(entry.key, entry);
  }
}
