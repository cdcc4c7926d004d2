import { StoreFullError } from '../errors.js';
import type { JobStore } from '../job-store.js';
import type { QueueRetentionOptions, Retention, RetentionOptions, StoreRetentionOptions } from '../retention.js';
import { DEFAULT_RETENTION, inheritedRetention, requestIdBoundsOf, retentionOf } from './retention.js';

/** The entries in this namespace hold retention options as JSON. Stores apply them, whichever process wrote them. */
export const RETENTION_NAMESPACE = 'holdfast.retention';

const STORE_KEY = 'store';
const QUEUE_PREFIX = 'queue/';

/** The key of a queue's `QueueRetentionOptions` or, without a queue, of the store's `RetentionOptions`. */
export function retentionKey(queue?: string): string {
  return queue === undefined ? STORE_KEY : QUEUE_PREFIX + queue;
}

/** The value of an entry. Keys are sorted, so that equal options give equal text. */
export function retentionText(options: RetentionOptions): string {
  return JSON.stringify(options, (_key, value: unknown) =>
    typeof value === 'object' && value !== null
      ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
      : value,
  );
}

/** The retention in force: the stored entries, with the process's own option standing in for a missing store entry. */
export class RetentionSettings {
  readonly #entries = new Map<string, string>();
  #own: Retention;
  #prefersOwn = false;
  #current: Retention | undefined;

  constructor(own: Retention) {
    this.#own = own;
  }

  /** Returns the same object until something changes. */
  get current(): Retention {
    this.#current ??= this.resolve(this.#entries);
    return this.#current;
  }

  /**
   * Applies the process's own option until the store's entry next changes. A process that opens a store with a longer
   * retention then deletes nothing under the old one before it has saved its own.
   */
  preferOwn(own: Retention = this.#own): void {
    this.#own = own;
    this.#prefersOwn = true;
    this.#current = undefined;
  }

  /** Applies a write to `RETENTION_NAMESPACE`. */
  observe(key: string, value: string | null): void {
    if (value === (this.#entries.get(key) ?? null)) return;
    if (value === null) this.#entries.delete(key);
    else this.#entries.set(key, value);
    if (key === STORE_KEY) this.#prefersOwn = false;
    this.#current = undefined;
  }

  /** Replaces all entries. */
  observeAll(entries: ReadonlyMap<string, string>): void {
    for (const key of [...this.#entries.keys(), ...entries.keys()]) this.observe(key, entries.get(key) ?? null);
  }

  /** The retention under these entries, which are not remembered. */
  resolve(entries: ReadonlyMap<string, string>): Retention {
    const prefersOwn = this.#prefersOwn && entries.get(STORE_KEY) === this.#entries.get(STORE_KEY);
    const stored = prefersOwn ? undefined : entries.get(STORE_KEY);
    const base = stored === undefined ? this.#own : withDefaults(JSON.parse(stored));
    const queues = [...entries]
      .filter(([key]) => key.startsWith(QUEUE_PREFIX))
      .map(([key, value]): QueueOptions => [key.slice(QUEUE_PREFIX.length), JSON.parse(value)]);
    return withQueues(base, queues);
  }
}

/**
 * Saves the `retention` option of a store that has just opened, and reports a different one that it replaces. An error
 * closes the store, except for a full disk, because a shorter retention is a way to free space.
 */
export async function withSavedRetention<Store extends JobStore>(
  store: Store,
  { retention, saveRetention = true }: StoreRetentionOptions,
  warn: (message: string) => void,
): Promise<Store> {
  if (retention === undefined || !saveRetention) return store;
  const [namespace, value] = [RETENTION_NAMESPACE, retentionText(retention)];
  try {
    const [stored] = (await store.entries({ namespace, keys: [STORE_KEY] })).entries;
    if (stored?.value === value) return store;
    await store.commit({ writes: [{ namespace, key: STORE_KEY, value }], essential: true });
    if (stored !== undefined) warn(`Changed the retention of the store from ${stored.value} to ${value}.`);
  } catch (error) {
    if (!(error instanceof StoreFullError)) {
      await store.close().catch(() => {});
      throw error;
    }
    warn('The retention option was not saved for other processes, because the disk is full. Free space and restart.');
  }
  return store;
}

type QueueOptions = readonly [queue: string, options: QueueRetentionOptions];

/** Unlike `checkedRetention`, this ignores the options that a later release may have stored. */
function withDefaults(options: RetentionOptions): Retention {
  const requestIds = { ...requestIdBoundsOf(DEFAULT_RETENTION), ...options.requestIds };
  const { flows } = options;
  const base = { ...inheritedRetention(DEFAULT_RETENTION, options), queues: {}, requestIds, ...(flows && { flows }) };
  return withQueues(base, Object.entries(options.queues ?? {}));
}

function withQueues(base: Retention, queues: readonly QueueOptions[]): Retention {
  if (queues.length === 0) return base;
  const resolved = queues.map(([queue, options]) => [queue, inheritedRetention(retentionOf(base, queue), options)]);
  return { ...base, queues: { ...base.queues, ...Object.fromEntries(resolved) } };
}
