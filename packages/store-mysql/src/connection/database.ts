import { HoldfastError } from '@holdfast/contract';
import {
  callFailure,
  IdleConnections,
  type NameKind,
  type Phase,
  type Queries,
  type SqlDatabase,
  type StatementName,
  type Statements,
  withRetries,
  withTimeout,
} from '@holdfast/sql-store';
import {
  type BatchReads,
  CallProgress,
  ConnectionGate,
  type GateOptions,
  idleTimeoutMs,
  isRetried,
  isServerFull,
  LockTimeoutError,
  Pipeline,
  type PipelineDriver,
  withoutNewTraces,
} from '@holdfast/sql-store/internal';
import { storedNames } from '../sql/name-indexes.js';
import type { Schema } from '../sql/schema.js';
import { bytesOf, joined, SqlText, sql } from '../sql/sql-text.js';
import type { Scope } from '../sql/statement.js';
import { type Environment, insertionIn, type StatementContext } from '../sql/statement-context.js';
import { boundValues, castNumbers } from '../sql/values.js';
import { STATEMENTS } from '../statements/index.js';
import { dueTimes, jobDetails, jobSizes, lastAttempts, scanJobs } from '../statements/job-queries.js';
import { forgetLocks, heldNames } from '../statements/name-locks.js';
import { isLockTimeout, isReadOnly, mysqlErrors } from './database-errors.js';
import { lowerLockWait, lowerTimeouts, RESTORE_LOCK_WAIT, RESTORE_TIMEOUTS } from './idle-timeouts.js';
import { IN_TRANSACTION, type MysqlPool, type MysqlPoolConnection } from './pool.js';

export interface DatabaseOptions extends GateOptions {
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

type Work<Result> = (pipeline: Pipeline<SqlText>) => Promise<Result>;

/** The protocol flag that the driver's `multipleStatements` option sets. */
const MULTI_STATEMENTS = 0x10000;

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

const COMMIT = sql`commit`;
/**
 * The pipeline cannot split this into two messages, so the transaction is never idle with the session's long timeouts.
 * The commit is last, because an error after it would hide that it has succeeded.
 */
const RESTORE_AND_COMMIT = new SqlText(`${RESTORE_TIMEOUTS};\ncommit`);

/** Runs the store's operations on a pool, with timeouts, deadlock retries and error classification. */
export class Database implements SqlDatabase {
  readonly location: string;
  readonly #options: DatabaseOptions;
  readonly #idleMs: number;
  readonly #connections: IdleConnections<MysqlPoolConnection>;
  readonly #gate: ConnectionGate;
  readonly batchReads: BatchReads = {
    scan: (...values) => this.connected((rows) => scanJobs({ ...this.#options.environment, rows }, ...values)),
    sizes: (numbers) => jobSizes(this.latest, numbers),
    lastAttempts: (numbers) => lastAttempts(this.latest, numbers),
    dueTimes: (...values) => this.connected((rows) => dueTimes({ ...this.#options.environment, rows }, ...values)),
    names: (queueId) => this.connected((rows) => storedNames({ ...this.#options.environment, rows }, queueId)),
    details: (numbers) =>
      this.begun(BEGIN.snapshot, (rows) => jobDetails({ ...this.#options.environment, rows }, numbers), this.#idleMs),
  };

  constructor(options: DatabaseOptions) {
    this.#options = options;
    this.location = options.location;
    this.#gate = new ConnectionGate(options);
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

  /** Returns a database on the same pool whose statements use the indexes of job names. */
  withNameIndexes(): Database {
    return new Database({ ...this.#options, environment: { ...this.#options.environment, hasNameIndexes: true } });
  }

  run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]> {
    const { scope, run, hasWork, prepare } = STATEMENTS[name];
    return this.#withRetries(() =>
      this.#connected(scope === 'autocommit' ? 'sent' : 'open', async (checkout) => {
        const db = this.#contextOn(checkout);
        if ((await hasWork?.(db, values)) === false) return [];
        const work = (await prepare?.(db, values)) ?? ((on: StatementContext) => run(on, values));
        if (typeof work !== 'function') return work;
        if (scope === 'autocommit') return work(db);
        return this.#inScope(checkout, scope, (pipeline) => work(this.#contextIn(pipeline, true)));
      }),
    );
  }

  heldNames(kind: NameKind, names: readonly string[]): Promise<readonly string[]> {
    return this.#runIn('readUncommitted', (db) => heldNames(db, kind, names));
  }

  async forgetLocks(): Promise<boolean> {
    return (await this.#runIn('transaction', forgetLocks)).some(({ more }) => more);
  }

  #runIn<Result>(scope: Scope, work: (db: StatementContext) => Promise<Result>): Promise<Result> {
    const run = (checkout: Checkout) =>
      this.#inScope(checkout, scope, (pipeline) => work(this.#contextIn(pipeline, true)));
    return this.#withRetries(() => this.#connected('open', run));
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result> {
    return this.#withRetries(() => this.#connected('open', (checkout) => this.#transactionOn(checkout, work)));
  }

  #transactionOn<Result>(checkout: Checkout, work: (queries: Queries) => Promise<Result>): Promise<Result> {
    let isLimited = false;
    return this.#inScope(checkout, 'transaction', async (pipeline) => {
      const runner =
        (isLast: boolean): Queries['run'] =>
        (name, values) =>
          STATEMENTS[name].run(this.#contextIn(pipeline, isLast && !isLimited), values);
      const limitLockWaits = (ms: number) => {
        isLimited = true;
        pipeline.defer(new SqlText(lowerLockWait(ms)));
      };
      // Every statement defers the writes whose results it does not need.
      const result = await work({
        run: runner(false),
        defer: runner(false),
        runAndCommit: runner(true),
        limitLockWaits,
      });
      if (isLimited) pipeline.defer(new SqlText(RESTORE_LOCK_WAIT));
      return result;
    }).catch(async (error: unknown) => {
      if (!isLimited || isLost(error)) throw error;
      await this.#send(checkout.connection, RESTORE_LOCK_WAIT).catch(ignore);
      throw isLockTimeout(error) ? new LockTimeoutError(error) : error;
    });
  }

  /**
   * Runs `work` in a transaction that is started by the statements in `begin`, which also set its timeouts.
   * @param idleMs `work` is repeated if the connection is lost after a block of this length; 0 means never
   */
  begun<Result>(
    begin: readonly string[],
    work: (runSql: StatementContext['rows']) => Promise<Result>,
    idleMs = 0,
  ): Promise<Result> {
    const run = (checkout: Checkout) =>
      this.#inTransaction(checkout, begin, (pipeline) => work((query) => pipeline.run(query)));
    return this.#withRetries(() => this.#connected('open', run, idleMs));
  }

  /** Reads the latest committed data on a pool connection, outside any transaction's snapshot. */
  get latest(): StatementContext {
    const { now, random } = this.#options.environment;
    return { now, random, rows: (query) => this.runSql(query) };
  }

  beginClosing(): void {
    this.#gate.beginClosing();
  }

  idle(): Promise<void> {
    return this.#gate.idle();
  }

  /** Runs one ad hoc statement. */
  runSql<Row>(query: SqlText): Promise<readonly Row[]> {
    return this.connected((rows) => rows<Row>(query));
  }

  /** Runs `work` on a single connection, in autocommit mode. */
  connected<Result>(work: (runSql: StatementContext['rows']) => Promise<Result>): Promise<Result> {
    return this.#withRetries(() => this.#connected('sent', (checkout) => work(this.#contextOn(checkout).rows)));
  }

  /** The store's own connections already have READ COMMITTED, and on MariaDB the idle timeout. */
  async #inScope<Result>(checkout: Checkout, scope: Scope, work: Work<Result>): Promise<Result> {
    const { isOwnPool, isMariaDb } = this.#options;
    const begin = scope === 'transaction' && isOwnPool ? BEGIN[scope].slice(1) : BEGIN[scope];
    // A snapshot locks no rows.
    if ((isOwnPool && isMariaDb) || scope === 'snapshot') return this.#inTransaction(checkout, begin, work);
    // If this fails, the connection is lost. That must not change the outcome of the transaction.
    const restore = () => this.#send(checkout.connection, RESTORE_TIMEOUTS).catch(ignore);
    const commit = canBatch(checkout.connection) ? RESTORE_AND_COMMIT : COMMIT;
    try {
      const result = await this.#inTransaction(checkout, [lowerTimeouts(this.#idleMs), ...begin], work, commit);
      if (commit === COMMIT) await restore();
      return result;
    } catch (error) {
      if (!isLost(error)) await restore();
      throw error;
    }
  }

  async #inTransaction<Result>(
    { connection, progress }: Checkout,
    begin: readonly string[],
    work: Work<Result>,
    commit = COMMIT,
  ): Promise<Result> {
    const driver: PipelineDriver<SqlText> = {
      begin: begin.map((text) => new SqlText(text)),
      commit,
      bytesOf: canBatch(connection) ? bytesOf : () => Number.POSITIVE_INFINITY,
      send: (queries) => this.#sendAll(connection, queries),
      // The driver does not report which statement failed, and an error of the commit itself proves nothing.
      isUncommitted: (error) =>
        mysqlErrors.isRefusal(error) && this.#send(connection, 'do 0').then(isInTransaction, () => false),
    };
    const pipeline = new Pipeline(driver, progress);
    try {
      return await pipeline.complete(() => work(pipeline));
    } catch (error) {
      // A lost connection is closed instead, which makes the server roll back.
      if (!isLost(error)) await this.#send(connection, 'rollback').catch(ignore);
      throw error;
    }
  }

  #contextOn({ connection, progress }: Checkout): StatementContext {
    const rows = async <Row>(query: SqlText) =>
      (await progress.send(() => this.#sendAll(connection, [query])))[0] as Row[];
    return { ...this.#options.environment, rows };
  }

  #contextIn(pipeline: Pipeline<SqlText>, isLastStatement: boolean): StatementContext {
    return {
      ...this.#options.environment,
      rows: (query) => pipeline.run(query),
      defer: (query) => pipeline.defer(query),
      ...(isLastStatement && { commit: () => pipeline.commit() }),
    };
  }

  /** Sends the statements as one message, and returns the rows of each. */
  async #sendAll(connection: MysqlPoolConnection, queries: readonly SqlText[]): Promise<unknown[][]> {
    const message = queries.length === 1 ? queries[0]! : joined(queries, ';\n');
    const text = this.#options.schema?.qualify(message.text) ?? message.text;
    const [response] = await this.#send(connection, text, boundValues(message));
    const results = queries.length === 1 ? [response] : (response as unknown[]);
    return results.map((result) => (Array.isArray(result) ? result : insertionIn(result)));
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
      if (!isServerFull(error)) reached(error);
      throw callFailure(error, 'unsent', location, mysqlErrors);
    }
    const ping = () => this.#send(connection, 'select 1');
    const idleSinceMs = this.#connections.usedAtMs(connection);
    const progress = new CallProgress(phase, { idleMs, idleSinceMs, callTimeoutMs, ping, isLost });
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
    return withRetries(() => this.#gate.run(() => withoutNewTraces(call)), this.location, mysqlErrors);
  }
}

/** Whether the connection is unusable after this error. A statement that the server rejected leaves it usable. */
function isLost(error: unknown): boolean {
  // After a failover only a new connection finds the new primary.
  if (isReadOnly(error)) return true;
  return !(error instanceof HoldfastError || mysqlErrors.isRepeatable(error) || mysqlErrors.isRefusal(error));
}

function canBatch({ connection }: MysqlPoolConnection): boolean {
  const { config } = (connection ?? {}) as { readonly config?: { readonly clientFlags?: number } };
  return ((config?.clientFlags ?? 0) & MULTI_STATEMENTS) !== 0;
}

function isInTransaction([header]: readonly unknown[]): boolean {
  return ((header as { readonly serverStatus: number }).serverStatus & IN_TRANSACTION) !== 0;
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
