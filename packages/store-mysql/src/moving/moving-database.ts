import { StoreOpenError } from '@holdfast/contract';
import { MoveRejectedError, type MoveSeal } from '@holdfast/contract/moving';
import {
  type LockedSource,
  type LockedTarget,
  type MoveChecks,
  type MoveFailures,
  type MovingDatabase,
  storeInUseError,
} from '@holdfast/sql-store';
import { isOptional } from '@holdfast/sql-store/internal';
import { Database } from '../connection/database.js';
import { checkServer, type Server } from '../connection/server-checks.js';
import { migrateMysqlStore, REAL_ENVIRONMENT } from '../open-mysql-store.js';
import type { CheckedConnection, MysqlConnection } from '../options.js';
import { findSchema } from '../schema/discovery.js';
import { type MigrationPlan, missingMigrations } from '../schema/migrator.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { moveChecks, serverName } from './move-checks.js';
import { GUARDED_TABLES, removeSeal, type SealParts, writeSeal } from './move-seal.js';
import { tableReader } from './table-reader.js';
import { tableWriter } from './table-writer.js';

type RunSql = StatementContext['rows'];

/**
 * Reads or writes a whole MySQL or MariaDB store. All rows are written in one transaction. The tables are created
 * beforehand, because DDL commits implicitly.
 */
export class MysqlMoving implements MovingDatabase {
  readonly location: string;
  readonly looks: MoveChecks;
  readonly end: () => Promise<void>;
  readonly #options: MysqlConnection;
  readonly #connection: CheckedConnection;
  readonly #failures: MoveFailures;
  /** Not bound to a schema. */
  readonly #pool: Database;
  readonly #runSql: RunSql;
  #found: MigrationPlan | undefined;

  constructor(options: MysqlConnection, connection: CheckedConnection, location: string, failures: MoveFailures) {
    this.#options = options;
    this.#connection = connection;
    this.#failures = failures;
    // One connection reads or writes, one holds the table locks, and one records the seal.
    const { pool, end } = connection.pool(3);
    this.location = location;
    this.end = end;
    this.#pool = new Database({ ...connection, pool, environment: REAL_ENVIRONMENT, reached: () => {} });
    this.#runSql = this.#guarded(async (query) => (await this.#find()).database.runSql(query));
    this.looks = this.#checks(this.#runSql);
  }

  /** Includes the store id, because a server may disclose too little to identify it. */
  async place(): Promise<string> {
    const { schema } = await this.#find();
    const server = await serverName(this.#runSql);
    const storeId = (await this.isThere()) ? await this.looks.heldId() : undefined;
    return `mysql ${server} ${schema.name} ${storeId ?? ''}`;
  }

  async isThere(): Promise<boolean> {
    return (await missingMigrations(await this.#find())).every(isOptional);
  }

  async requireStore(): Promise<void> {
    if (await this.isThere()) return;
    const { schema } = await this.#find();
    throw new StoreOpenError(
      this.#connection.location,
      `schema ${schema.name} contains no store of this version. Check the schema name, or open the store once with this version to upgrade it.`,
    );
  }

  async make(): Promise<void> {
    await checkServer(this.#pool, false, this.#connection.logger);
    if (!(await this.isThere())) await migrateMysqlStore(this.#options);
    // Another process may have created the store elsewhere since the search.
    this.#found = undefined;
  }

  /**
   * One connection locks the tables, and a second then reads from a snapshot. LOCK TABLES restricts the queries that
   * its own connection can run.
   */
  async reading<Result>(work: (store: LockedSource) => Promise<Result>): Promise<Result> {
    const found = await this.#find();
    return this.#holding(found, (holder) =>
      this.#transaction(found, READ, async (runSql) => {
        const checks = this.#checks(runSql);
        const reach = async () => {
          // If the locking connection was lost, other processes may have changed the store.
          await holder(sql`select 1`);
          return checks.reach();
        };
        const seal = (given: MoveSeal) =>
          this.#locking(() => writeSeal(this.#sealParts(found, holder), given), 'ALTER');
        return work({ looks: { ...checks, reach }, rows: tableReader(runSql), seal });
      }),
    );
  }

  /** Locks the `meta` row, which blocks any process that opens the store. */
  async writing<Result>(work: (store: LockedTarget) => Promise<Result>): Promise<Result> {
    const found = await this.#find();
    return this.#transaction(found, WRITE, async (runSql) => {
      await this.#locking(() => runSql(sql`select 1 from hf.meta for update`));
      const tables = (atMs: number) => tableWriter({ ...REAL_ENVIRONMENT, rows: runSql }, atMs);
      return work({ looks: this.#checks(runSql), rows: tableReader(runSql), tables });
    });
  }

  async unseal(): Promise<boolean> {
    const found = await this.#find();
    return this.#holding(found, (holder) => this.#locking(() => removeSeal(this.#sealParts(found, holder)), 'ALTER'));
  }

  #sealParts({ schema }: MigrationPlan, holder: RunSql): SealParts {
    return { schema, holder, runSql: this.#runSql };
  }

  #holding<Result>(
    { database, server, schema }: MigrationPlan,
    work: (runSql: RunSql) => Promise<Result>,
  ): Promise<Result> {
    return database.connected(async (rows) => {
      const runSql = this.#guarded(rows);
      await runSql(new SqlText(settingsOf(server)));
      const name = schema.lock('move');
      try {
        // The named lock lets an administrator find the connection that holds the tables.
        const [named] = await runSql<{ got: unknown }>(sql`select get_lock(${name}, 0) as got`);
        if (Number(named?.got) !== 1) throw storeInUseError(this.location);
        const tables = [
          ...GUARDED_TABLES.map((table) => `hf.${table} write`),
          ...LOCKED_TABLES.map((table) => `hf.${table} read`),
        ].join(', ');
        await this.#locking(() => runSql(new SqlText(`lock tables ${tables}`)));
        return await work(runSql);
      } finally {
        await rows(sql`unlock tables`).catch(() => {});
        await rows(sql`do release_lock(${name})`).catch(() => {});
      }
    });
  }

  #transaction<Result>(
    { database, server }: MigrationPlan,
    begin: readonly string[],
    work: (runSql: RunSql) => Promise<Result>,
  ): Promise<Result> {
    return database.begun([settingsOf(server), ...begin], (rows) => work(this.#guarded(rows)));
  }

  async #locking<Result>(work: () => Promise<Result>, privilege = 'LOCK TABLES'): Promise<Result> {
    try {
      return await work();
    } catch (error) {
      const number = error instanceof Error && error.cause instanceof Error && numberOf(error.cause);
      if (number === LOCK_WAIT_TIMEOUT) throw storeInUseError(this.location);
      if (number !== DATABASE_DENIED && number !== TABLE_DENIED) throw error;
      const { schema } = await this.#find();
      throw new MoveRejectedError(
        this.location,
        `cannot be locked, sealed or unsealed, because the database user lacks the ${privilege} privilege`,
        `As an administrator, run: GRANT ${privilege} ON ${schema.quotedDatabase}.* TO …`,
      );
    }
  }

  #guarded(rows: RunSql): RunSql {
    return (query) => this.#failures.told(() => rows(query));
  }

  #checks(runSql: RunSql): MoveChecks {
    return moveChecks(runSql, async () => (await this.#find()).schema, this.location);
  }

  /** Settings that could lose jobs matter only for a target. */
  async #find(): Promise<MigrationPlan> {
    if (this.#found === undefined) {
      const server = await checkServer(this.#pool, true, this.#connection.logger);
      const schema = await findSchema(this.#pool, this.#connection.requestedSchema);
      this.#found = { database: this.#pool.withSchema(schema), server, schema };
    }
    return this.#found;
  }
}

const READ = [
  'set transaction isolation level repeatable read',
  'start transaction with consistent snapshot, read only',
];
const WRITE = ['start transaction'];

/** Opening a store writes to the first two tables. Every change to a job, queue, key or entry writes to another. */
const LOCKED_TABLES = [
  'meta',
  'process',
  'queue',
  'job',
  'ready',
  'scheduled',
  'lease',
  'ended',
  'note',
  'act',
  'key_holder',
  'key_window',
  'request',
  'entry',
];

/** The transaction waits for the other store, so only lock waits have a short timeout. */
const TIMEOUTS = 'wait_timeout = 2147483, net_write_timeout = 3600, net_read_timeout = 3600, lock_wait_timeout = 3';
const TIMEOUTS_BY_SERVER = {
  MySQL: 'max_execution_time = 0, information_schema_stats_expiry = 0',
  MariaDB:
    'max_statement_time = 0, idle_transaction_timeout = 0, idle_readonly_transaction_timeout = 0, idle_write_transaction_timeout = 0',
};

function settingsOf({ kind }: Server): string {
  return `set session ${TIMEOUTS}, ${TIMEOUTS_BY_SERVER[kind]}`;
}

const LOCK_WAIT_TIMEOUT = 1205;
const DATABASE_DENIED = 1044;
const TABLE_DENIED = 1142;

function numberOf(error: Error): unknown {
  return 'errno' in error ? error.errno : undefined;
}
