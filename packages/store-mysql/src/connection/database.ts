import { HoldfastError } from '@holdfast/contract';
import {
  callFailure,
  IdleConnections,
  type Phase,
  type Queries,
  type SqlDatabase,
  type StatementName,
  type Statements,
  withRetries,
  withTimeout,
} from '@holdfast/sql-store';
import { CallProgress, idleTimeoutMs, isRetried } from '@holdfast/sql-store/internal';
import type { Schema } from '../schema/schema.js';
import { type SqlText, sql } from '../sql/sql-text.js';
import { type Environment, insertionIn, type StepContext } from '../sql/step-context.js';
import { boundValues, castNumbers } from '../sql/values.js';
import { STEPS } from '../statements.js';
import type { Scope } from '../steps/step.js';
import { isReadOnly, mysqlErrors } from './database-errors.js';
import { lowerTimeouts, RESTORE_TIMEOUTS } from './idle-timeouts.js';
import type { MysqlPool, MysqlPoolConnection } from './pool.js';

export interface DatabaseOptions {
  readonly pool: MysqlPool;
  /** The connections of the store's own pool already have its session settings. */
  readonly isOwnPool: boolean;
  readonly location: string;
  /** Absent until the schema has been found. Until then, statements must use fully qualified table names. */
  readonly schema?: Schema;
  readonly isMariaDb?: boolean;
  readonly callTimeoutMs: number;
  readonly environment: Environment;
  /** Called after each call, with the error if the database was unreachable. */
  readonly reached: (error: unknown) => void;
}

/** A connection, while one call uses it. */
interface Checkout {
  readonly connection: MysqlPoolConnection;
  readonly progress: CallProgress;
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
  readonly #idleMs: number;
  readonly #connections: IdleConnections<MysqlPoolConnection>;

  constructor(options: DatabaseOptions) {
    this.#options = options;
    this.location = options.location;
    this.#idleMs = idleTimeoutMs(options.callTimeoutMs);
    this.#connections = new IdleConnections({
      take: () => taken(options.pool),
      sameOf: (connection) => connection.connection ?? connection,
      ask: (connection) => connection.query({ sql: 'select 1' }),
      close: (connection) => connection.destroy(),
      // The server may have closed the connection without this process having noticed yet.
      pingAfterMs: this.#idleMs - 1000,
    });
  }

  /** Returns a database on the same pool that waits this long for each response. */
  withCallTimeout(callTimeoutMs: number): Database {
    return new Database({ ...this.#options, callTimeoutMs });
  }

  /** Returns a database on the same pool whose statements use this schema. */
  withSchema(schema: Schema, isMariaDb = false): Database {
    return new Database({ ...this.#options, schema, isMariaDb });
  }

  run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]> {
    const { scope, run, hasWork, prepare } = STEPS[name];
    return this.#withRetries(() =>
      this.#connected(scope === 'autocommit' ? 'sent' : 'open', async (checkout) => {
        const db = this.#contextOn(checkout);
        if ((await hasWork?.(db, values)) === false) return [];
        const work = (await prepare?.(db, values)) ?? (() => run(db, values));
        if (typeof work !== 'function') return work;
        if (scope === 'autocommit') return work(db);
        return this.#inScope(checkout, scope, () => work(db));
      }),
    );
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result> {
    return this.#withRetries(() =>
      this.#connected('open', (checkout) => {
        const own = this.#contextOn(checkout);
        const queries: Queries = { run: (name, values) => STEPS[name].run(own, values) };
        return this.#inScope(checkout, 'transaction', () => work(queries));
      }),
    );
  }

  /** Runs `work` in a transaction that is started by the statements in `begin`, which also set its timeouts. */
  begun<Result>(begin: readonly string[], work: (runSql: StepContext['rows']) => Promise<Result>): Promise<Result> {
    const run = (checkout: Checkout) =>
      this.#inTransaction(checkout, begin, () => work(this.#contextOn(checkout).rows));
    return this.#withRetries(() => this.#connected('open', run, 0));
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
    return this.#withRetries(() => this.#connected('sent', (checkout) => work(this.#contextOn(checkout).rows)));
  }

  /** The store's own connections already have READ COMMITTED, and on MariaDB the idle timeout. */
  #inScope<Result>(checkout: Checkout, scope: Scope, work: () => Promise<Result>): Promise<Result> {
    const { isOwnPool, isMariaDb } = this.#options;
    const begin = scope === 'transaction' && isOwnPool ? BEGIN[scope].slice(1) : BEGIN[scope];
    const run = () => this.#inTransaction(checkout, begin, work);
    const hasTimeout = isOwnPool && isMariaDb;
    // A snapshot locks no rows.
    return hasTimeout || scope === 'snapshot' ? run() : this.#withIdleTimeout(checkout, run);
  }

  async #withIdleTimeout<Result>({ connection, progress }: Checkout, work: () => Promise<Result>): Promise<Result> {
    await progress.send(() => this.#send(connection, lowerTimeouts(this.#idleMs)));
    // If this fails, the connection is lost. That must not change the outcome of the transaction.
    const restore = () => this.#send(connection, RESTORE_TIMEOUTS).catch(ignore);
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
    { connection, progress }: Checkout,
    begin: readonly string[],
    work: () => Promise<Result>,
  ): Promise<Result> {
    for (const text of begin) await progress.send(() => this.#send(connection, text));
    try {
      const result = await work();
      progress.phase = 'committing';
      await progress.send(() => this.#send(connection, 'commit'));
      return result;
    } catch (error) {
      // A lost connection is closed instead, which makes the server roll back.
      if (!isLost(error)) await this.#send(connection, 'rollback').catch(ignore);
      throw error;
    }
  }

  #contextOn({ connection, progress }: Checkout): StepContext {
    const { environment, schema } = this.#options;
    const { now, random } = environment;
    const rows = async <Row>(query: SqlText): Promise<readonly Row[]> => {
      const text = schema?.qualify(query.text) ?? query.text;
      const [result] = await progress.send(() => this.#send(connection, text, boundValues(query)));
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
    work: (checkout: Checkout) => Promise<Result>,
    idleMs = this.#idleMs,
  ): Promise<Result> {
    const { location, reached, callTimeoutMs } = this.#options;
    let connection: MysqlPoolConnection;
    try {
      connection = await this.#connections.take();
    } catch (error) {
      reached(error);
      throw callFailure(error, 'unsent', location, mysqlErrors);
    }
    const ping = () => this.#send(connection, 'select 1');
    const progress = new CallProgress(phase, { idleMs, callTimeoutMs, ping, isLost });
    try {
      const result = await work({ connection, progress });
      this.#connections.used(connection, progress.sentAtMs);
      giveBack(connection);
      reached(undefined);
      return result;
    } catch (error) {
      const lost = isLost(error);
      if (lost) connection.destroy();
      else giveBack(connection);
      reached(lost ? error : undefined);
      throw isRetried(error, mysqlErrors) ? error : callFailure(error, progress.phase, location, mysqlErrors);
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
