import type { Retention } from '@holdfast/contract';
import { DEFAULT_RETENTION, RETENTION_NAMESPACE, RetentionSettings, realTime } from '@holdfast/contract/internal';
import { readPrefix } from '../entries/entry-reader.js';
import type { JobIds } from '../rows/job-ids.js';
import type { Queries } from '../statements.js';

const MAX_AGE_MS = 10_000;

/** Keeps the retention in force, which any process can change. */
export class RetentionCache {
  readonly #database: Queries;
  readonly #jobIds: JobIds;
  readonly #settings: RetentionSettings;
  readonly #hasOwn: boolean;
  #readAtMs = Number.NEGATIVE_INFINITY;

  constructor(database: Queries, jobIds: JobIds, own: Retention) {
    this.#database = database;
    this.#jobIds = jobIds;
    this.#settings = new RetentionSettings(own);
    this.#hasOwn = own !== DEFAULT_RETENTION;
  }

  /** May be out of date, so nothing must be deleted by it. */
  get cached(): Retention {
    return this.#settings.current;
  }

  async open(): Promise<void> {
    await this.current();
    if (this.#hasOwn) this.#settings.preferOwn();
  }

  /** Includes every commit that resolved before the call. */
  async current(): Promise<Retention> {
    // Also counts if it fails, so that a failing read does not hold up every sweep.
    this.#readAtMs = realTime.monotonicMs();
    this.#settings.observeAll(await this.#read(this.#database));
    return this.cached;
  }

  /** Leaves the cache alone, because a transaction may read from an old snapshot. */
  async seenBy(transaction: Queries): Promise<Retention> {
    return this.#settings.resolve(await this.#read(transaction));
  }

  /** Makes the next `refreshIfStale` read. */
  markStale(): void {
    this.#readAtMs = Number.NEGATIVE_INFINITY;
  }

  async refreshIfStale(): Promise<void> {
    if (realTime.monotonicMs() - this.#readAtMs >= MAX_AGE_MS) await this.current();
  }

  async #read(queries: Queries): Promise<Map<string, string>> {
    const entries = await readPrefix(queries, this.#jobIds, RETENTION_NAMESPACE, '');
    return new Map(entries.map(({ key, value }) => [key, value]));
  }
}
