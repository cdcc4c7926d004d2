import { mysqlOutbox, mysqlOutboxTable, type Outbox, pgOutbox, pgOutboxTable } from '@holdfast/core';
import mysql, { type RowDataPacket } from 'mysql2/promise';
import pg from 'pg';
import { onTestFinished } from 'vitest';

const POSTGRES = process.env.HOLDFAST_TEST_POSTGRES_URL ?? 'postgres://postgres@127.0.0.1:5432/test';
const MYSQL = process.env.HOLDFAST_TEST_MYSQL_URL ?? 'mysql://root@127.0.0.1:3306/';

/** An outbox in a temporary schema, and the database operations that the tests need. */
export interface OutboxDatabase {
  readonly outbox: Outbox;
  /** The same outbox, whose transactions the server ends after 1 s of silence instead of 30 s. */
  readonly impatient: Outbox;
  /** The options of a job store in the same schema. */
  readonly storeOptions: object;
  /** Writes jobs in a new transaction. */
  place(
    jobs: readonly { name: string; payload: unknown; options?: object }[],
    end: 'COMMIT' | 'ROLLBACK',
    beforeEnd?: () => Promise<void>,
  ): Promise<void>;
  /** Runs SQL in which the table is named `outbox`. */
  query(text: string): Promise<readonly Record<string, unknown>[]>;
  /** Terminates every connection that has an open transaction. */
  terminateTransactions(): Promise<void>;
}

const schemaName = () => `outbox_${Date.now()}_${process.pid}_${Math.random().toString(36).slice(2, 8)}`;

/** A connection that rewrites its statements. */
function rewriting<Connection extends object>(connection: Connection, from: string, to: string): Connection {
  return new Proxy(connection, {
    get(_, name) {
      const method = Reflect.get(connection, name)?.bind(connection);
      return name === 'query' ? (text: string, values: unknown) => method(text.replaceAll(from, to), values) : method;
    },
  });
}

/** @param isolation the default transaction isolation level */
export async function postgresOutbox(isolation = 'read\\ committed'): Promise<OutboxDatabase | string> {
  const schema = schemaName();
  const options = `-c search_path=${schema} -c default_transaction_isolation=${isolation}`;
  const pool = new pg.Pool({
    connectionString: POSTGRES,
    options,
    application_name: schema,
    connectionTimeoutMillis: 3000,
  });
  pool.on('error', () => {});
  const missing = await pool.query(`CREATE SCHEMA ${schema}`).then(
    () => undefined,
    (error: unknown) => `PostgreSQL is not reachable at ${POSTGRES}: ${error}`,
  );
  if (missing !== undefined) return missing;
  onTestFinished(async () => {
    await pool.query(`DROP SCHEMA ${schema} CASCADE`);
    await pool.end();
  });
  await pool.query(pgOutboxTable('outbox'));
  const outbox = pgOutbox(pool, { table: `${schema}.outbox` });
  const connect = async () => rewriting(await pool.connect(), "'30000'", "'1000'");
  return {
    outbox,
    impatient: pgOutbox({ connect }, { table: 'outbox' }),
    storeOptions: { connectionString: POSTGRES, schema },
    async place(jobs, end, beforeEnd) {
      const client = await pool.connect();
      await client.query('BEGIN');
      for (const { name, payload, options } of jobs) await outbox.add(client, name, payload, options);
      await beforeEnd?.();
      await client.query(end);
      client.release();
    },
    query: async (text) => (await pool.query(text)).rows,
    async terminateTransactions() {
      const idle = `application_name = '${schema}' AND state = 'idle in transaction'`;
      await pool.query(`SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE ${idle}`);
    },
  };
}

export interface MysqlOutboxDatabase extends OutboxDatabase {
  /** The same outbox, on connections without a default database. */
  readonly unchosen: Outbox;
  /** The outbox's pool, with the callback API. */
  readonly callbackPool: mysql.Pool['pool'];
}

/** @param settings options for the pool of `unchosen` */
export async function mysqlOutboxDatabase(settings: mysql.PoolOptions = {}): Promise<MysqlOutboxDatabase | string> {
  const schema = schemaName();
  const admin = await mysql.createConnection({ uri: MYSQL, connectTimeout: 3000 }).catch(String);
  if (typeof admin === 'string') return `MySQL or MariaDB is not reachable at ${MYSQL}: ${admin}`;
  await admin.query(`CREATE DATABASE ${schema}`);
  const url = new URL(MYSQL);
  url.pathname = `/${schema}`;
  const pool = mysql.createPool(url.href);
  // A relay holds a connection for the length of a transaction. `innodb_trx` would also list them, but it is a
  // server-wide cache, which another client's query can leave stale.
  const borrowed = new Set<number>();
  pool.on('acquire', ({ threadId }) => borrowed.add(threadId));
  pool.on('release', ({ threadId }) => borrowed.delete(threadId));
  const unchosenPool = mysql.createPool({ uri: MYSQL, ...settings });
  onTestFinished(async () => {
    await pool.end();
    await unchosenPool.end();
    await admin.query(`DROP DATABASE ${schema}`);
    await admin.end();
  });
  await pool.query(mysqlOutboxTable('outbox'));
  const table = `${schema}.outbox`;
  const outbox = mysqlOutbox(pool, { table });
  const getConnection = async () => rewriting(await pool.getConnection(), 'timeout = 30', 'timeout = 1');
  return {
    outbox,
    impatient: mysqlOutbox({ getConnection }, { table }),
    storeOptions: { connectionString: MYSQL, schema },
    callbackPool: pool.pool,
    unchosen: mysqlOutbox(unchosenPool, { table }),
    async place(jobs, end, beforeEnd) {
      const connection = await pool.getConnection();
      await connection.beginTransaction();
      for (const { name, payload, options } of jobs) await outbox.add(connection, name, payload, options);
      await beforeEnd?.();
      await connection.query(end);
      connection.release();
    },
    query: async (text) => (await pool.query<RowDataPacket[]>(text))[0],
    async terminateTransactions() {
      for (const id of [...borrowed]) await admin.query(`KILL ${id}`);
    },
  };
}
