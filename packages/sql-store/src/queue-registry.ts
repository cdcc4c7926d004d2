import { type JobFilter, RequestMismatchError, StoreFailedError } from '@holdfast/contract';
import type { JobScope } from './queries/query-statements.js';
import type { Queries } from './statements.js';

/** Runs before missing queues are created, and prevents that by throwing `RequestMismatchError`. */
export type RequestCheck = () => Promise<void>;

/** Part of the error for an enqueue with a cached queue id that the database no longer has. */
export const LOST_QUEUE = 'The queue was lost in a database failover or restore, so the call must be retried';

/** Caches queue ids by name. Ids never change and queues are never deleted, so entries are valid until a failover. */
export class QueueRegistry {
  readonly #database: Queries;
  #ids = new Map<string, number>();
  readonly #names = new Map<number, string>();
  /** The `idsOf` lookups in flight, by the names that they wait for. */
  readonly #lookups = new Map<string, Promise<ReadonlyMap<string, number>>>();

  constructor(database: Queries) {
    this.#database = database;
  }

  /** Clears the cache, because a promoted standby may lack the newest queues. Calls in flight keep their ids. */
  forget(): void {
    this.#ids = new Map();
  }

  /** Clears the cache if `error` shows that it is out of date, and returns whether it did. */
  forgetIfLost(error: unknown): boolean {
    // An application's library may wrap the error of its driver.
    if (!(error instanceof Error)) return false;
    if (!error.message.includes(LOST_QUEUE)) return this.forgetIfLost(error.cause);
    this.forget();
    return true;
  }

  /** Reads a queue's id from the database, for a write that does not check that the queue still exists. */
  async verified(name: string): Promise<number | undefined> {
    const [row] = await this.#database.run('queueIds', [[name]]);
    if (this.#ids.has(name) && this.#ids.get(name) !== row?.id) this.forget();
    return row && (await this.known([name]))[0];
  }

  get cached(): ReadonlyMap<string, number> {
    return this.#ids;
  }

  /** Returns the ids of the queues that exist. */
  async known(names: readonly string[]): Promise<number[]> {
    const ids = this.#ids;
    await this.#read(ids, names, this.#database);
    return names.flatMap((name) => ids.get(name) ?? []);
  }

  /** Returns the ids by name, creating missing queues. Concurrent calls for the same names share one lookup. */
  idsOf(names: readonly string[], check?: RequestCheck): Promise<ReadonlyMap<string, number>> {
    const distinct = [...new Set(names)];
    const key = JSON.stringify(distinct);
    const shared = this.#lookups.get(key);
    if (shared !== undefined) {
      // A mismatch concerns only the call that started the lookup.
      return shared.catch((error) =>
        error instanceof RequestMismatchError ? this.idsOf(distinct, check) : Promise.reject(error),
      );
    }
    const lookup = this.#findOrCreate(distinct, this.#database, check).finally(() => this.#lookups.delete(key));
    this.#lookups.set(key, lookup);
    return lookup;
  }

  async #findOrCreate(
    names: readonly string[],
    queries: Queries,
    check: RequestCheck | undefined,
  ): Promise<ReadonlyMap<string, number>> {
    const ids = this.#ids;
    const missing = missingIn(ids, await this.#read(ids, names, queries));
    if (missing.length > 0) {
      await check?.();
      await queries.run('addQueues', [missing]);
      await this.#read(ids, missing, queries);
    }
    return ids;
  }

  /**
   * Like `idsOf`, inside the application's transaction. It must not take a pool connection, because all of them may be
   * in transactions that wait for this one. Missing queues are created on the session connection. Without one they are
   * created in the transaction, and other users of those names block until it ends.
   * @throws StoreFailedError if the transaction cannot see one of the queues
   */
  async idsIn(
    queries: Queries,
    session: Queries | undefined,
    names: readonly string[],
    check?: RequestCheck,
  ): Promise<ReadonlyMap<string, number>> {
    if (session !== undefined) return this.#findOrCreate(names, session, check);
    return this.#idsWithin(queries, missingIn(this.#ids, names), check);
  }

  /** Caches nothing, because a rollback would remove the queues that this transaction has created. */
  async #idsWithin(
    queries: Queries,
    unknown: readonly string[],
    check: RequestCheck | undefined,
  ): Promise<ReadonlyMap<string, number>> {
    const ids = new Map(this.#ids);
    const lookUp = async (names: readonly string[]) => {
      if (names.length === 0) return [];
      // `callerRows` reads ids as text.
      for (const { id, name } of await queries.run('queueIds', [names])) ids.set(name, Number(id));
      return names.filter((name) => !ids.has(name));
    };
    const missing = await lookUp(unknown);
    if (missing.length > 0) {
      await check?.();
      await queries.run('addQueues', [missing]);
    }
    const [unseen] = await lookUp(missing);
    if (unseen === undefined) return ids;
    // Continuing would store jobs without a queue.
    const problem = `Queue ${unseen} was created after this transaction took its snapshot, so the transaction cannot see it.`;
    throw new StoreFailedError('rejected', `${problem} Roll back and retry the transaction.`);
  }

  /** The indexed part of a filter, or `undefined` if its queue does not exist. */
  async scopeOf(filter: JobFilter): Promise<JobScope | undefined> {
    const { state, queue, name, errorFingerprint, flow } = filter;
    const [queueId] = queue === undefined ? [] : await this.known([queue]);
    if (queue !== undefined && queueId === undefined) return undefined;
    return {
      ...(state === undefined ? {} : { state }),
      ...(queueId === undefined ? {} : { queueId }),
      ...(name === undefined ? {} : { name }),
      ...(errorFingerprint === undefined ? {} : { errorFingerprint }),
      ...(flow === undefined ? {} : { flow }),
    };
  }

  /** The queue must have been looked up by name before. */
  name(id: number): string {
    const name = this.#names.get(id);
    if (name === undefined) throw new Error(`Queue ${id} is not in the cache.`);
    return name;
  }

  nameIfKnown(id: number): string | undefined {
    return this.#names.get(id);
  }

  /** Looks up queues by id, after which `nameIfKnown` returns their names too. */
  async readNames(ids: readonly number[]): Promise<string[]> {
    const rows = await this.#database.run('queueNames', [ids]);
    for (const { id, name } of rows) this.#names.set(id, name);
    return rows.map(({ name }) => name);
  }

  async #read(ids: Map<string, number>, names: readonly string[], queries: Queries): Promise<readonly string[]> {
    const missing = missingIn(ids, names);
    if (missing.length === 0) return missing;
    for (const { id, name } of await queries.run('queueIds', [missing])) {
      ids.set(name, id);
      this.#names.set(id, name);
    }
    return missing;
  }
}

function missingIn(ids: ReadonlyMap<string, number>, names: readonly string[]): string[] {
  return [...new Set(names)].filter((name) => !ids.has(name));
}
