import process from 'node:process';
import type { JobDetail, JobStore, QueueSummary, RetentionOptions } from '@holdfast/contract';
import { mysqlTransaction, openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore, pgTransaction } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { expect, onTestFinished, type TestContext } from 'vitest';
import { type Ended, holdfast, until } from '../harness/cli.js';

const CONNECT_TIMEOUT_MS = 2000;

interface OpenOptions {
  readonly retention?: RetentionOptions;
  readonly session?: boolean;
}

interface Connection {
  /** For a store call in the transaction that this connection has open. */
  readonly transaction: unknown;
  query<Row extends object>(text: string): Promise<Row[]>;
  end(): Promise<void>;
}

async function connectPostgres(connectionString: string): Promise<Connection> {
  const client = new pg.Client({ connectionString, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
  // A server may stop before its test ends. The next query then reports the error.
  client.on('error', () => {});
  await client.connect();
  return {
    transaction: pgTransaction(client),
    query: async <Row extends object>(text: string) => (await client.query<Row & pg.QueryResultRow>(text)).rows,
    end: () => client.end().catch(() => {}),
  };
}

async function connectMysql(uri: string): Promise<Connection> {
  const connection = await mysql.createConnection({ uri, connectTimeout: CONNECT_TIMEOUT_MS });
  connection.on('error', () => {});
  return {
    transaction: mysqlTransaction(connection),
    query: async <Row extends object>(text: string) => (await connection.query(text))[0] as Row[],
    end: () => connection.end().catch(() => {}),
  };
}

let schemas = 0;

/** A database schema that is dropped when the current test ends. */
export abstract class Schema {
  readonly name: string;
  readonly url: string;
  #connection: Promise<Connection> | undefined;

  /** @param name the name of a schema on another server, for moving a store between the two */
  constructor(url: string, name = `hf_move_${process.pid}_${Date.now().toString(36)}_${schemas++}`) {
    this.url = url;
    this.name = name;
    onTestFinished(async () => {
      await this.drop();
      await (await this.#connection)?.end();
    });
  }

  /** The same database under another URL. */
  abstract get otherUrl(): string;
  protected abstract readonly repeatableRead: string;
  abstract open(options?: OpenOptions): Promise<JobStore>;
  protected abstract connect(): Promise<Connection>;
  abstract drop(): Promise<void>;
  /** Resolves when no transaction holds a lock in the schema. */
  abstract isFree(): Promise<void>;
  /** Resolves when a statement waits for a table of the schema. */
  abstract hasWaitingWriter(): Promise<void>;
  /** Interferes with a move in progress from this schema. @returns the exit code that the move should end with */
  abstract disturb(): Promise<number>;

  async query<Row extends object>(text: string): Promise<Row[]> {
    this.#connection ??= this.connect();
    return (await this.#connection).query<Row>(text);
  }

  /** Starts a transaction and takes its snapshot, without locking a table that a move needs. */
  async begin(): Promise<Pick<Connection, 'transaction' | 'end'>> {
    const connection = await this.connect();
    onTestFinished(connection.end);
    await connection.query(this.repeatableRead);
    await connection.query('start transaction');
    await connection.query(`select 1 from ${this.name}.listening`);
    return connection;
  }

  /** Clears the worker registry, as if every process had stopped long ago. */
  async forgetWorkers(): Promise<void> {
    await this.query(`delete from ${this.name}.crew`);
  }

  async expireLeases(): Promise<void> {
    await this.query(`update ${this.name}.lease set deadline_ms = 1`);
  }

  /** The row counts of the job, ready, scheduled, queue and request tables. */
  async counts(): Promise<readonly number[]> {
    const counts = [];
    for (const table of ['job', 'ready', 'scheduled', 'queue', 'request']) {
      const [row] = await this.query<{ count: number | string }>(`select count(*) as count from ${this.name}.${table}`);
      counts.push(Number(row?.count));
    }
    return counts;
  }
}

class PostgresSchema extends Schema {
  protected override readonly repeatableRead = "set default_transaction_isolation = 'repeatable read'";

  get otherUrl(): string {
    const url = new URL(this.url);
    url.searchParams.set('application_name', 'again');
    return url.href;
  }

  open(options: OpenOptions = {}): Promise<JobStore> {
    return openPostgresStore({ connectionString: this.url, schema: this.name, connectionsMax: 4, ...options });
  }

  protected override connect(): Promise<Connection> {
    return connectPostgres(this.url);
  }

  async drop(): Promise<void> {
    await this.query(`drop schema if exists ${this.name} cascade`);
  }

  /** Considers only client backends, since autovacuum may also work on these tables. */
  async isFree(): Promise<void> {
    const query = `select 1 from pg_stat_activity where pid <> pg_backend_pid() and backend_type = 'client backend'
      and position('${this.name}' in query) > 0 and xact_start is not null`;
    await until(async () => (await this.query(query)).length === 0);
  }

  async hasWaitingWriter(): Promise<void> {
    const query = `select 1 from pg_locks l join pg_class c on c.oid = l.relation
      where not l.granted and c.relnamespace = '${this.name}'::regnamespace`;
    await until(async () => (await this.query(query)).length > 0);
  }

  /** Sequences cannot be locked, so this works during a move. */
  async disturb(): Promise<number> {
    await this.query(`select nextval('${this.name}.job_number')`);
    return 5;
  }
}

class MysqlSchema extends Schema {
  protected override readonly repeatableRead = 'set session transaction isolation level repeatable read';

  get otherUrl(): string {
    return this.url.replace(/^\w+:/, 'mariadb:');
  }

  open(options: OpenOptions = {}): Promise<JobStore> {
    return openMysqlStore({ connectionString: this.url, schema: this.name, connectionsMax: 4, ...options });
  }

  protected override connect(): Promise<Connection> {
    return connectMysql(this.url);
  }

  async drop(): Promise<void> {
    await this.query(`drop database if exists ${this.name}`);
  }

  async isFree(): Promise<void> {
    await this.query(`update ${this.name}.meta set processes = processes`);
  }

  async hasWaitingWriter(): Promise<void> {
    const query = `select 1 from information_schema.processlist
      where state like 'Waiting for table%' and info like '%insert%${this.name}%'`;
    await until(async () => (await this.query(query)).length > 0);
  }

  /** Kills the connection that locks the tables, which lets others use the store. */
  async disturb(): Promise<number> {
    const [holder] = await this.query<{ id: number }>(`select is_used_lock('hf:${this.name}:move') as id`);
    await this.query(`kill ${holder?.id}`);
    return 3;
  }
}

/** A database to test against: the server named in the environment, or else a local one. */
export interface DatabaseKind {
  readonly kind: string;
  /** @returns a new schema; skips the test if the server is not reachable */
  schemaFor(context: TestContext): Schema;
  /** The same schema on another server. */
  schemaAt(url: string, like: Schema): Schema;
}

interface Server {
  readonly kind: string;
  /** The environment variable that holds the server's URL. */
  readonly variable: string;
  readonly local: string;
  connect(url: string): Promise<Connection>;
  readonly Schema: typeof PostgresSchema | typeof MysqlSchema;
}

async function findKind({ kind, variable, local, connect, Schema: Kind }: Server): Promise<DatabaseKind> {
  const url = process.env[variable] ?? local;
  const isReachable = await connect(url).then(
    (connection) => connection.end().then(() => true),
    (error: unknown) => {
      if (process.env[variable] !== undefined) throw error;
      return false;
    },
  );
  return {
    kind,
    schemaFor(context) {
      context.skip(!isReachable, `${kind} is not reachable at ${local}, and ${variable} is not set`);
      return new Kind(url);
    },
    schemaAt: (other, { name }) => new Kind(other, name),
  };
}

export const POSTGRES = await findKind({
  kind: 'PostgreSQL',
  variable: 'HOLDFAST_TEST_POSTGRES_URL',
  local: 'postgres://postgres@127.0.0.1:5432/test',
  connect: connectPostgres,
  Schema: PostgresSchema,
});

export const MYSQL = await findKind({
  kind: 'MySQL or MariaDB',
  variable: 'HOLDFAST_TEST_MYSQL_URL',
  local: 'mysql://root@127.0.0.1:3306/',
  connect: connectMysql,
  Schema: MysqlSchema,
});

export const DATABASES: readonly DatabaseKind[] = [POSTGRES, MYSQL];

/** Runs `holdfast move` with the real clock. */
export function move(words: readonly string[]): Promise<Ended> {
  return holdfast(['move', ...words], { now: () => Date.now() });
}

/** Lets a test use the source of a move again. */
export async function unseal(...words: readonly string[]): Promise<void> {
  expect(await holdfast(['unseal', ...words])).toMatchObject({ code: 0 });
}

/** Everything that an operator can see in a store. */
export interface StoreView {
  readonly jobs: ReadonlyMap<string, JobDetail>;
  readonly queues: readonly Pick<QueueSummary, 'name' | 'counts' | 'retrying' | 'suspended' | 'paused'>[];
}

export async function viewOf(store: JobStore): Promise<StoreView> {
  const summaries = await store.queues();
  const queues = summaries.map(({ name, counts, retrying, suspended, paused }) => {
    return {
      name,
      counts,
      retrying,
      ...(suspended === undefined ? {} : { suspended }),
      ...(paused === undefined ? {} : { paused }),
    };
  });
  const jobs = new Map<string, JobDetail>();
  for (let cursor: string | undefined; ;) {
    const page = await store.browse({}, { limit: 200, ...(cursor === undefined ? {} : { cursor }) });
    for (const row of page.rows) {
      const detail = await store.job(row.id);
      if (detail === undefined) throw new Error(`Job ${row.id} is listed but cannot be read.`);
      // Not every store reports the record location or the number of jobs ahead.
      const { record: _, ahead: __, ...shown } = detail;
      jobs.set(row.id, shown);
    }
    cursor = page.next;
    if (cursor === undefined) return { jobs, queues };
  }
}
