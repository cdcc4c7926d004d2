import { InvalidArgumentError } from '@holdfast/contract';
import type { Queries, SqlDatabase } from '../statements.js';
import { failBeforeWrite } from './call-failure.js';

/**
 * Tells the store's database from others that have tables of the same names, into which an application's transaction
 * would write jobs that no worker sees. Nothing in the tables can do that, because a copy has the same rows.
 */
export class DatabaseIdentity {
  readonly #database: Pick<SqlDatabase, 'transaction'>;
  readonly #location: string;
  #known: string | undefined;

  constructor(database: Pick<SqlDatabase, 'transaction'>, location: string) {
    this.#database = database;
    this.#location = location;
  }

  /** The identity that was read last. A restart or a failover changes the real one. */
  get known(): string | undefined {
    return this.#known;
  }

  /** Reads in a transaction, because a proxy may send a lone query to a replica. */
  read(): Promise<string | undefined> {
    return this.#database.transaction((queries) => this.#readOn(queries));
  }

  /** Reads ahead of the next call, which may hold the pool's last connection. */
  refresh(): void {
    this.#known = undefined;
    // If this fails, `confirm` reads again and reports the error.
    this.read().catch(() => {});
  }

  /**
   * Checks the identity that a transaction has reported against the current one.
   * @param session is asked first, because all connections of the pool may be in an application's transactions
   * @throws InvalidArgumentError if they differ
   */
  async confirm(reported: string, session: Queries | undefined): Promise<void> {
    if (reported === this.#known) return;
    if (session !== undefined && reported === (await this.#readOn(session).catch(() => undefined))) return;
    if (reported === (await this.read().catch(failBeforeWrite))) return;
    throw new InvalidArgumentError(
      'transaction',
      `The transaction is connected to another server or database than the store (${this.#location}), so no worker ` +
        "would see its jobs. Nothing was stored. Begin the transaction on the store's database, or use an outbox.",
    );
  }

  async #readOn(queries: Queries): Promise<string | undefined> {
    const [row] = await queries.run('identity', []);
    this.#known = row?.identity;
    return row?.identity;
  }
}
