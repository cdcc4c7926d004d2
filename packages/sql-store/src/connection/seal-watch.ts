import { type StoreHealth, StoreSealedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { isSealViolation, sealOf } from '../moving/move-seal.js';
import type { Queries } from '../statements.js';
import type { SqlStoreParts } from '../store-parts.js';

const CHECK_MS = 1000;

/**
 * @returns the sentences that say that the store is sealed, if it is
 * @throws StoreSealedError instead, unless the store is opened as a view
 */
export async function checkSeal({
  database,
  location,
  isView,
}: Pick<SqlStoreParts<unknown>, 'database' | 'location' | 'isView'>): Promise<string | undefined> {
  const error = await readSeal(database, location);
  if (error !== undefined && !isView) throw error;
  return error?.message;
}

async function readSeal(database: Queries, location: string): Promise<StoreSealedError | undefined> {
  const seal = sealOf(await database.run('readSeal', []));
  return seal && new StoreSealedError(location, seal);
}

/**
 * Reports that a move has sealed a store that is open. The database rejects the writes, so this reads the seal only
 * after a rejected call, and then until it is gone.
 */
export class SealWatch {
  readonly #database: Queries;
  readonly #location: string;
  #error: StoreSealedError | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(database: Queries, location: string) {
    this.#database = database;
    this.#location = location;
  }

  /** Returns the error that a failed call should throw. One in an application's transaction has its library's error. */
  classify(error: unknown): unknown {
    if (!(error instanceof StoreSealedError || isSealViolation(error))) return error;
    const sealed = new StoreSealedError(this.#location, { target: this.#error?.target, atMs: this.#error?.sealedAtMs });
    this.#error ??= sealed;
    if (this.#timer === undefined) this.#checkIn(0);
    return sealed;
  }

  addTo(health: StoreHealth): StoreHealth {
    if (this.#error === undefined || health.status !== 'open') return health;
    return { ...health, status: 'failed', detail: this.#error.message };
  }

  stop(): void {
    this.#isStopped = true;
    realTime.clearTimeout(this.#timer);
  }

  #checkIn(ms: number): void {
    if (this.#isStopped) return;
    const check = async () => {
      // The store reports an unreachable database anyway.
      this.#error = await readSeal(this.#database, this.#location).catch(() => this.#error);
      if (this.#error === undefined) this.#timer = undefined;
      else this.#checkIn(CHECK_MS);
    };
    this.#timer = realTime.setTimeout(() => void check(), ms).unref();
  }
}
