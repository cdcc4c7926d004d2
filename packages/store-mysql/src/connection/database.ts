import { HoldfastError } from '@holdfast/contract';
import {
  callFailure,
  IdleConnections,
  type Phase,
  type Queries,
  type SqlDatabase,
  type StatementName,
  type Statements,
  type TransactionOptions,
  withRetries,
  withTimeout,
} from '@holdfast/sql-store';
import type { Schema } from '../schema/schema.js';
import { type SqlText, sql } from '../sql/sql-text.js';
import { type Environment, insertionIn, type StepContext } from '../sql/step-context.js';
import { boundValues, castNumbers } from '../sql/values.js';
import { STEPS } from '../statements.js';
import type { Scope } from '../steps/step.js';
import { isReadOnly, mysqlErrors } from './database-errors.js';
import type { MysqlPool, MysqlPoolConnection } from './pool.js';

export interface DatabaseOptions {
  readonly pool: MysqlPool;
  /** The connections of the store's own pool already have its session settings. */
  readonly isOwnPool: boolean;
  readonly location: string;
  /** Absent until the schema has been found. Until then, statements must use fully qualified table names. */
  readonly schema?: Schema;
  readonly callTimeoutMs: number;
  readonly environment: Environment;
  /** Called after each call, with the error if the database was unreachable. */
  readonly reached: (error: unknown) => void;
}

/**
 * A lost connection both fails the pending call and emits `error`, which would crash the process without a listener.
 */
const ignore = () => {};

/** Writes use READ COMMITTED. Under the default REPEATABLE READ, gap locks would make concurrent calls deadlock. */
const BEGIN: Readonly<Record<Scope, readonly string[]>> = {
  autocommit: [],
  transaction: ['set transaction isolation level read committed', 'start transaction'],
  snapshot: [
    'set transaction isolation level repeatable read',
    'start transaction with consistent snapshot, read only',
  ],
  readUncommitted: ['set transaction isolation level read uncommitted', 'start transaction'],
};

/** Runs the store's operations on a pool, with timeouts, deadlock retries and error classification. */
export class Database implements SqlDatabase {
  readonly location: string;
  readonly #options: DatabaseOptions;
  readonly #connections: IdleConnections<MysqlPoolConnection>;

  constructor(options: DatabaseOptions) {
    this.#options = options;
    this.location = options.location;
    this.#connections = new IdleConnections({
      take: () => taken(options.pool),
      sameOf: (connection) => connection.connection ?? connection,
      ask: (connection) => connection.query({ sql: 'select 1' }),
      close: (connection) => connection.destroy(),
    });
  }

  /** Returns a database on the same pool whose statements use this schema. */
  withSchema(schema: Schema): Database {
    return new Database({ ...this.#options, schema });
  }

  run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]> {
    const { scope, run, hasWork, prepare } = STEPS[name];
    return this.#withRetries(() =>
      this.#connected(scope === 'autocommit' ? 'sent' : 'open', async (connection, enter) => {
        const db = this.#contextOn(connection);
        if ((await hasWork?.(db, values)) === false) return [];
        const work = (await prepare?.(db, values)) ?? (() => run(db, values));
        if (typeof work !== 'function') return work;
        if (scope === 'autocommit') return work(db);
        return this.#inTransaction(connection, this.#beginOf(scope), () => work(db), enter);
      }),
    );
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>, options?: TransactionOptions): Promise<Result> {
    return this.#withRetries(() =>
      this.#connected('open', (connection, enter) => {
        const own = this.#contextOn(connection);
        const queries: Queries = { run: (name, values) => STEPS[name].run(own, values) };
        const run = () => this.#inTransaction(connection, this.#beginOf('transaction'), () => work(queries), enter);
        return options === undefined ? run() : this.#withIdleTimeout(connection, options.idleMsMax, run);
      }),
    );
  }

  /** Runs `work` in a transaction that is started by the statements in `begin`. */
  begun<Result>(begin: readonly string[], work: (runSql: StepContext['rows']) => Promise<Result>): Promise<Result> {
    return this.#withRetries(() =>
      this.#connected('open', (connection, enter) => {
        const { rows } = this.#contextOn(connection);
        return this.#inTransaction(connection, begin, () => work(rows), enter);
      }),
    );
  }

  /** Reads the latest committed data on a pool connection, outside any transaction's snapshot. */
  get latest(): StepContext {
    const { now, random } = this.#options.environment;
    return { now, random, rows: (query) => this.runSql(query) };
  }

  /** Runs one ad hoc statement. */
  runSql<Row>(query: SqlText): Promise<readonly Row[]> {
    return this.connected((rows) => rows<Row>(query));
  }

  /** Runs `work` on a single connection, in autocommit mode. */
  connected<Result>(work: (runSql: StepContext['rows']) => Promise<Result>): Promise<Result> {
    return this.#withRetries(() => this.#connected('sent', (connection) => work(this.#contextOn(connection).rows)));
  }

  /** The store's own connections already use READ COMMITTED. */
  #beginOf(scope: Scope): readonly string[] {
    return scope === 'transaction' && this.#options.isOwnPool ? BEGIN[scope].slice(1) : BEGIN[scope];
  }

  /** MySQL has no timeout for idle transactions, so that of the connection is lowered while `work` runs. */
  async #withIdleTimeout<Result>(connection: MysqlPoolConnection, idleMs: number, work: () => Promise<Result>) {
    const lowered = `cast(least(@@session.wait_timeout, ${Math.ceil(idleMs / 1000)}) as unsigned)`;
    await this.#send(
      connection,
      `set @holdfast_wait_timeout = @@session.wait_timeout, session wait_timeout = ${lowered}`,
    );
    // If this fails, the connection is lost. That must not change the outcome of the transaction.
    const restore = () => this.#send(connection, 'set session wait_timeout = @holdfast_wait_timeout').catch(ignore);
    try {
      const result = await work();
      await restore();
      return result;
    } catch (error) {
      if (!isLost(error)) await restore();
      throw error;
    }
  }

  async #inTransaction<Result>(
    connection: MysqlPoolConnection,
    begin: readonly string[],
    work: () => Promise<Result>,
    enter: (phase: Phase) => void,
  ): Promise<Result> {
    for (const text of begin) await this.#send(connection, text);
    try {
      const result = await work();
      enter('committing');
      await this.#send(connection, 'commit');
      return result;
    } catch (error) {
      // A lost connection is closed instead, which makes the server roll back.
      if (!isLost(error)) await this.#send(connection, 'rollback').catch(ignore);
      throw error;
    }
  }

  #contextOn(connection: MysqlPoolConnection): StepContext {
    const { environment, schema } = this.#options;
    const { now, random } = environment;
    const rows = async <Row>(query: SqlText): Promise<readonly Row[]> => {
      const [result] = await this.#send(connection, schema?.qualify(query.text) ?? query.text, boundValues(query));
      return (Array.isArray(result) ? result : insertionIn(result)) as Row[];
    };
    return { now, random, rows };
  }

  #send(connection: MysqlPoolConnection, text: string, values: (string | number | Buffer | null)[] = []) {
    const { callTimeoutMs, isOwnPool } = this.#options;
    const typeCast = isOwnPool ? true : castNumbers;
    const query = connection.query({ sql: text, values, typeCast, rowsAsArray: false, nestTables: false });
    return withTimeout(callTimeoutMs, query);
  }

  async #connected<Result>(
    phase: Phase,
    work: (connection: MysqlPoolConnection, enter: (phase: Phase) => void) => Promise<Result>,
  ): Promise<Result> {
    const { location, reached } = this.#options;
    let connection: MysqlPoolConnection;
    try {
      connection = await this.#connections.take();
    } catch (error) {
      reached(error);
      throw callFailure(error, 'unsent', location, mysqlErrors);
    }
    let now = phase;
    try {
      const result = await work(connection, (next) => {
        now = next;
      });
      this.#connections.used(connection);
      giveBack(connection);
      reached(undefined);
      return result;
    } catch (error) {
      const lost = isLost(error);
      if (lost) connection.destroy();
      else giveBack(connection);
      reached(lost ? error : undefined);
      throw mysqlErrors.isRepeatable(error) ? error : callFailure(error, now, location, mysqlErrors);
    }
  }

  #withRetries<Result>(call: () => Promise<Result>): Promise<Result> {
    return withRetries(call, this.location, mysqlErrors);
  }
}

/** Whether the connection is unusable after this error. A statement that the server rejected leaves it usable. */
function isLost(error: unknown): boolean {
  // After a failover only a new connection finds the new primary.
  if (isReadOnly(error)) return true;
  return !(error instanceof HoldfastError || mysqlErrors.isRepeatable(error) || mysqlErrors.isRefusal(error));
}

async function taken(pool: MysqlPool): Promise<MysqlPoolConnection> {
  const connection = await pool.getConnection();
  connection.on('error', ignore);
  return connection;
}

function giveBack(connection: MysqlPoolConnection): void {
  connection.off('error', ignore);
  connection.release();
}

/** The server's clock in epoch milliseconds, independent of its time zone. */
export const SERVER_NOW = sql`(timestampdiff(microsecond, '1970-01-01', utc_timestamp(3)) div 1000)`;
