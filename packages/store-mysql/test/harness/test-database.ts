import process from 'node:process';
import type { JobStore } from '@holdfast/contract';
import type { OpenTransaction, SqlStoreHarness } from '@holdfast/store-tests/suites';
import mysql from 'mysql2/promise';
import { afterAll, it } from 'vitest';
import { type Server, serverOf } from '../../src/connection/server-checks.js';
import {
  type MysqlStore,
  type MysqlStoreOptions,
  type MysqlTransaction,
  migrateMysqlStore,
  mysqlStore,
  mysqlTransaction,
  openMysqlStore,
} from '../../src/index.js';
import { openMysqlStoreIn } from '../../src/open-mysql-store.js';
import { Schema } from '../../src/sql/schema.js';
import type { Environment } from '../../src/sql/statement-context.js';

const CONNECT_TIMEOUT_MS = 2000;
const URL_NAME = 'HOLDFAST_TEST_MYSQL_URL';
const LOCAL = 'mysql://root@127.0.0.1:3306/';
const KEPT_TABLES = ['migration', 'meta', 'listening', 'name_lock', 'key_lock', 'settled_changes', 'virtual_clock'];

/** The server under test: the one named in the environment, or else a local one. */
export interface TestDatabase extends Server {
  readonly url: string;
}

export const NO_DATABASE = `no MySQL or MariaDB server at ${LOCAL}, and ${URL_NAME} is not set`;

/** The skip reason for the kind of server that this run does not cover. */
export function untestedKind({ kind, version }: TestDatabase): string {
  const other = kind === 'MySQL' ? 'MariaDB' : 'MySQL';
  return `this run uses ${kind} ${version}; set ${URL_NAME} to test ${other}`;
}

let found: Promise<TestDatabase | undefined> | undefined;

/** @throws Error if the environment names an unreachable server */
export function findTestDatabase(): Promise<TestDatabase | undefined> {
  found ??= probeServer();
  return found;
}

async function probeServer(): Promise<TestDatabase | undefined> {
  const url = process.env[URL_NAME] ?? LOCAL;
  try {
    const connection = await mysql.createConnection({ uri: url, connectTimeout: CONNECT_TIMEOUT_MS });
    try {
      const [rows] = await connection.query('select version() as version');
      return { url, ...serverOf((rows as { version: string }[])[0]?.version ?? 'unknown') };
    } finally {
      await connection.end();
    }
  } catch (error) {
    if (process.env[URL_NAME] !== undefined)
      throw new Error(`The server in ${URL_NAME} is unreachable.`, { cause: error });
    return undefined;
  }
}

/** Whether the tables have a database of their own, or a prefix. */
type Layout = 'dedicated' | 'shared';

/** Returns a function that registers tests, each with an empty database. Emptied databases are reused. */
export function databaseTests(options: Partial<MysqlStoreOptions> = {}) {
  const free: MysqlHarness[] = [];
  afterAll(async () => {
    for (const harness of free) await harness.close();
  });
  return (name: string, test: (harness: MysqlHarness) => Promise<void>, timeoutMs?: number): void =>
    it(name, { ...(timeoutMs === undefined ? {} : { timeout: timeoutMs }) }, async (context) => {
      const database = await findTestDatabase();
      if (database === undefined) return context.skip(NO_DATABASE);
      const harness = free.pop() ?? new MysqlHarness(database.url, options);
      await test(harness).finally(() => harness.empty().then(() => free.push(harness)));
    });
}

let schemas = 0;

/** A test database in which stores can be opened and reopened. */
export class MysqlHarness implements SqlStoreHarness<MysqlTransaction> {
  readonly schema = `hf_test_${process.pid}_${Date.now().toString(36)}_${schemas++}`;
  readonly url: string;
  readonly #options: Partial<MysqlStoreOptions>;
  readonly #tables: Schema;
  #stores: MysqlStore[] = [];
  /** The connections of transactions, which a failed test may have left open. */
  #begun: mysql.Connection[] = [];
  #control: mysql.Pool | undefined;

  constructor(url: string, options: Partial<MysqlStoreOptions> = {}, layout: Layout = 'dedicated') {
    this.#tables = Schema[layout](this.schema);
    this.url = url;
    this.#options = options;
  }

  /** Opens another store, as a separate process would. */
  async open(options: Partial<MysqlStoreOptions> = {}, environment?: Environment): Promise<MysqlStore> {
    await this.#chooseLayout();
    const own = this.#options.pool === undefined && options.pool === undefined ? { connectionString: this.url } : {};
    const all = { ...own, schema: this.schema, connectionsMax: 4, ...this.#options, ...options };
    const store = environment === undefined ? await openMysqlStore(all) : await openMysqlStoreIn(all, environment);
    this.#stores.push(store);
    return store;
  }

  async migrate(): Promise<void> {
    await this.#chooseLayout();
    await migrateMysqlStore({ connectionString: this.url, schema: this.schema });
  }

  source(connectionString = this.url) {
    return mysqlStore({ connectionString, schema: this.schema, connectionsMax: 4, ...this.#options });
  }

  async leaders(): Promise<number> {
    return (await this.query('select 1 from dual where is_used_lock(?) is not null', [this.#tables.lock('lead')]))
      .length;
  }

  /** Begins a transaction at the server's default isolation level. */
  async begin(): Promise<OpenTransaction<MysqlTransaction>> {
    const connection = await mysql.createConnection({ uri: this.url });
    this.#begun.push(connection);
    await connection.beginTransaction();
    const end = async (how: 'commit' | 'rollback') => {
      await connection[how]();
      await connection.end();
    };
    return { transaction: mysqlTransaction(connection), commit: () => end('commit'), rollback: () => end('rollback') };
  }

  /** Closes all stores, and opens a new one. */
  async reopen(): Promise<JobStore> {
    await this.#endAll();
    return this.open();
  }

  /** Closes all stores and empties the tables, which is faster than recreating them. */
  async empty(): Promise<void> {
    await this.#endAll();
    const tables = await this.control<{ name: string }>(
      `select table_name as name from information_schema.tables where table_schema = '${this.schema}'`,
    );
    const kept = KEPT_TABLES.map((name) => this.#tables.prefix + name);
    const deletes = tables
      .filter(({ name }) => !kept.includes(name))
      .map(({ name }) => `delete from ${this.schema}.${name};`);
    // Plans would otherwise mistake the deleted changes for open transactions.
    const settle = `insert into hf.job_change () values ();
      update hf.settled_changes set below = last_insert_id() + 1, next_below = below, still_open = '';`;
    await this.control(
      `begin; ${settle} ${deletes.join(' ')} update hf.meta set opened = 0; update hf.listening set until_ms = 0; commit`,
    );
  }

  async close(): Promise<void> {
    await this.#endAll();
    await this.#control?.end();
    this.#control = undefined;
    await this.query(`drop database if exists ${this.schema}`);
  }

  async locksAreFree(): Promise<void> {
    const text = `select 1 from hf.process where is_used_lock(concat('${this.#tables.lock('of:')}', id)) is not null
      union all select 1 from dual where is_used_lock('${this.#tables.lock('lead')}') is not null`;
    while ((await this.control(text)).length > 0);
  }

  /** Runs frequent statements on a connection that stays open. `hf.job` stands for the store's job table. */
  async control<Row>(text: string): Promise<Row[]> {
    this.#control ??= mysql.createPool({ uri: this.url, connectionLimit: 1, multipleStatements: true });
    const [rows] = await this.#control.query(this.#tables.qualify(text));
    return rows as Row[];
  }

  query<Row>(text: string, values: readonly (string | number)[] = []): Promise<Row[]> {
    return this.connected((runSql) => runSql<Row>(text, values));
  }

  /** Runs `work` on a new connection. */
  async connected<Result>(
    work: (runSql: <Row>(text: string, values?: readonly (string | number)[]) => Promise<Row[]>) => Promise<Result>,
  ): Promise<Result> {
    const connection = await mysql.createConnection({ uri: this.url });
    try {
      return await work(async <Row>(text: string, values: readonly (string | number)[] = []) => {
        const [rows] = await connection.query(text, [...values]);
        return rows as Row[];
      });
    } finally {
      await connection.end();
    }
  }

  /** The store chooses the shared layout if it finds a prefixed migration table. */
  async #chooseLayout(): Promise<void> {
    if (this.#tables.prefix === '') return;
    await this.connected(async (runSql) => {
      await runSql(`create database if not exists ${this.schema}`);
      const columns = 'version int primary key, what text, ran_at_ms bigint';
      await runSql(this.#tables.qualify(`create table if not exists hf.migration (${columns})`));
    });
  }

  async #endAll(): Promise<void> {
    for (const connection of this.#begun) connection.destroy();
    this.#begun = [];
    for (const store of this.#stores) await store.close();
    this.#stores = [];
  }
}
