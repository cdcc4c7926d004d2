import { StoreOpenError } from '@holdfast/contract';
import { MoveRejectedError, type MoveSeal } from '@holdfast/contract/moving';
import {
  type LockedSource,
  type LockedStore,
  type LockedTarget,
  type MoveChecks,
  type MoveFailures,
  type MovingDatabase,
  storeInUseError,
} from '@holdfast/sql-store';
import { isOptional } from '@holdfast/sql-store/internal';
import { Database } from '../connection/database.js';
import { isDenied, isLockTimeout } from '../connection/database-errors.js';
import { checkServer } from '../connection/server-checks.js';
import { migratePostgresStore } from '../open-postgres-store.js';
import type { CheckedConnection, PostgresConnection } from '../options.js';
import { requireCurrentSequences } from '../schema/adoption.js';
import { neededUpgrade } from '../schema/migrator.js';
import * as text from './move-statements.js';
import { moveChecks, type RunSql, sqlRunner, tableReader } from './table-reader.js';
import { tableWriter } from './table-writer.js';

/** Reads or writes a whole PostgreSQL store in one transaction, with its tables locked. */
export class PostgresMoving implements MovingDatabase {
  readonly location: string;
  readonly looks: MoveChecks;
  readonly end: () => Promise<void>;
  readonly #options: PostgresConnection;
  readonly #connection: CheckedConnection;
  readonly #failures: MoveFailures;
  readonly #database: Database;
  readonly #runSql: RunSql;

  constructor(options: PostgresConnection, connection: CheckedConnection, location: string, failures: MoveFailures) {
    this.#options = options;
    this.#connection = connection;
    this.#failures = failures;
    const { pool, end } = connection.pool(2, false);
    this.location = location;
    this.end = end;
    this.#database = new Database({ ...connection, pool, prepare: false, reached: () => {} });
    this.#runSql = sqlRunner(this.#database, connection.schema, failures);
    this.looks = moveChecks(this.#runSql, location);
  }

  async place(): Promise<string> {
    const [found] = await this.#runSql<{ database: string }>(text.DATABASE);
    return `postgres ${found?.database} ${this.#connection.schema}`;
  }

  async isThere(): Promise<boolean> {
    const { schema, location } = this.#connection;
    return (await neededUpgrade(this.#database, schema, location)).missing.every(isOptional);
  }

  async requireStore(): Promise<void> {
    const { schema, location } = this.#connection;
    await checkServer(this.#database, location, true, this.#connection.logger);
    // The target would continue from the source's sequences.
    if (await this.isThere()) return requireCurrentSequences(this.#database, schema);
    throw new StoreOpenError(
      location,
      `schema ${schema} contains no store of this version. Check the schema name, or open the store once with this version to upgrade it.`,
    );
  }

  async make(): Promise<void> {
    await checkServer(this.#database, this.#connection.location, false, this.#connection.logger);
    if (!(await this.isThere())) await migratePostgresStore(this.#options);
  }

  /** The snapshot is taken after the locks are granted. */
  reading<Result>(work: (store: LockedSource) => Promise<Result>): Promise<Result> {
    return this.#transaction('repeatable read', [text.BLOCK_OPENING, text.BLOCK_WRITES], (runSql) =>
      work({ ...this.#held(runSql), seal: (seal) => this.#seal(runSql, seal) }),
    );
  }

  writing<Result>(work: (store: LockedTarget) => Promise<Result>): Promise<Result> {
    return this.#transaction('read committed', [text.BLOCK_ALL], (runSql) =>
      work({ ...this.#held(runSql), tables: (atMs) => tableWriter(runSql, atMs) }),
    );
  }

  unseal(): Promise<boolean> {
    return this.#transaction('read committed', [text.BLOCK_OPENING], async (runSql) => {
      await this.#lock(runSql, text.ALLOW_WRITES);
      return (await runSql(text.DELETE_SEAL)).length > 0;
    });
  }

  /** The seal is committed in the transaction that holds the locks, so a writer that waits for them finds it. */
  async #seal(runSql: RunSql, { target, atMs }: MoveSeal): Promise<void> {
    const isNew = (await runSql(text.RECORD_SEAL, [target, atMs])).length > 0;
    if (isNew) for (const statement of text.REJECT_WRITES) await this.#lock(runSql, statement);
    await runSql('commit and chain');
  }

  #held(runSql: RunSql): LockedStore {
    return { looks: moveChecks(runSql, this.location), rows: tableReader(runSql) };
  }

  #transaction<Result>(
    isolation: string,
    locks: readonly string[],
    work: (runSql: RunSql) => Promise<Result>,
  ): Promise<Result> {
    return this.#database.transaction(
      async (queries) => {
        const runSql = sqlRunner(queries, this.#connection.schema, this.#failures);
        await runSql(`set transaction isolation level ${isolation}`);
        for (const setting of SETTINGS) await runSql(`set local ${setting}`);
        for (const lock of locks) await this.#lock(runSql, lock);
        return work(runSql);
      },
      { idleMsMax: 0 },
    );
  }

  async #lock(runSql: RunSql, statement: string): Promise<void> {
    try {
      await runSql(statement);
    } catch (error) {
      const cause = error instanceof Error ? error.cause : undefined;
      if (isLockTimeout(cause)) throw storeInUseError(this.location);
      if (!isDenied(cause)) throw error;
      throw new MoveRejectedError(
        this.location,
        'cannot be locked, sealed or unsealed by this role',
        "Use the URL of the role that owns the store's schema and tables.",
      );
    }
  }
}

/**
 * Timeouts are off because the transaction waits for the other store. Indexes are forced because freshly filled tables
 * have no statistics, and the planner would scan them for every batch.
 */
const SETTINGS = [
  'statement_timeout = 0',
  "lock_timeout = '3s'",
  'enable_seqscan = off',
  'enable_hashjoin = off',
  'enable_mergejoin = off',
  'jit = off',
];
