import process from 'node:process';
import type { JobStore } from '@holdfast/contract';
import type { OpenTransaction, SqlStoreHarness } from '@holdfast/store-tests/suites';
import { chooseSeed } from '@holdfast/testing/internal';
import pg from 'pg';
import { afterAll, it } from 'vitest';
import {
  openPostgresStore,
  type PostgresStore,
  type PostgresStoreOptions,
  type PostgresTransaction,
  pgTransaction,
  postgresStore,
} from '../../src/index.js';
import { NO_CLUSTER, PrivateCluster } from './private-cluster.js';

const CONNECT_TIMEOUT_MS = 2000;
const URL_NAME = 'HOLDFAST_TEST_POSTGRES_URL';
const LOCAL = 'postgres://postgres@127.0.0.1:5432/test';

/** The server under test: the one named in the environment, or else a local one. */
export interface TestDatabase {
  readonly url: string;
  readonly version: string;
}

export const NO_DATABASE = `no PostgreSQL server at ${LOCAL}, and ${URL_NAME} is not set`;

let found: Promise<TestDatabase | undefined> | undefined;

/** @throws Error if the environment names an unreachable server */
export function findTestDatabase(): Promise<TestDatabase | undefined> {
  found ??= probeServer();
  return found;
}

async function probeServer(): Promise<TestDatabase | undefined> {
  const url = process.env[URL_NAME] ?? LOCAL;
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
  try {
    await client.connect();
    const { rows } = await client.query<{ server_version: string }>('show server_version');
    return { url, version: rows[0]?.server_version ?? 'unknown' };
  } catch (error) {
    if (process.env[URL_NAME] !== undefined)
      throw new Error(`The server in ${URL_NAME} is unreachable.`, { cause: error });
    return undefined;
  } finally {
    await client.end().catch(() => {});
  }
}

type Test = (harness: PostgresHarness) => Promise<void>;

/** Returns a function that registers tests, each with its own schema. */
export function databaseTests(options: Partial<PostgresStoreOptions> = {}) {
  return testsThrough(inNewSchema(options));
}

/**
 * Like `databaseTests`, but on a server of their own, which starts with the first test. Use it for tests that depend on
 * the oldest open transaction, as vacuum does. A database is not enough, because a write holds back all databases.
 */
export function privateServerTests(options: Partial<PostgresStoreOptions> = {}) {
  let cluster: Promise<PrivateCluster | undefined> | undefined;
  afterAll(async () => (await cluster)?.close());
  const findServer = () => {
    // Autovacuum takes snapshots, and changes the statistics, at times that no test controls.
    cluster ??= PrivateCluster.start(['autovacuum=off']);
    return cluster;
  };
  return testsThrough(inNewSchema(options), findServer, NO_CLUSTER);
}

/** Like `databaseTests`, but with one schema that is emptied after each test. The tests must not alter its tables. */
export function reusedSchemaTests(options: Partial<PostgresStoreOptions> = {}) {
  let harness: PostgresHarness | undefined;
  afterAll(() => harness?.close());
  return testsThrough((test, url) => {
    harness ??= new PostgresHarness(url, options);
    return test(harness).finally(() => harness?.empty());
  });
}

function inNewSchema(options: Partial<PostgresStoreOptions>) {
  return (test: Test, url: string) => {
    const harness = new PostgresHarness(url, options);
    return test(harness).finally(() => harness.close());
  };
}

function testsThrough(
  run: (test: Test, url: string) => Promise<void>,
  findServer: () => Promise<{ readonly url: string } | undefined> = findTestDatabase,
  skipReason = NO_DATABASE,
) {
  return (name: string, test: Test, timeoutMs?: number): void =>
    it(name, { ...(timeoutMs === undefined ? {} : { timeout: timeoutMs }) }, async (context) => {
      const server = await findServer();
      if (server === undefined) return context.skip(skipReason);
      await run(test, server.url);
    });
}

let schemas = 0;

/** A test schema in which stores can be opened and reopened. */
export class PostgresHarness implements SqlStoreHarness<PostgresTransaction> {
  readonly schema = `hf_test_${process.pid}_${Date.now().toString(36)}_${schemas++}`;
  readonly url: string;
  readonly #options: Partial<PostgresStoreOptions>;
  #stores: PostgresStore[] = [];
  /** The connections of transactions, which a failed test may have left open. */
  #begun: pg.Client[] = [];
  readonly #control: pg.Pool;
  #jitterSeeded: Promise<unknown> | undefined;

  constructor(url: string, options: Partial<PostgresStoreOptions> = {}) {
    this.url = url;
    this.#options = options;
    this.#control = new pg.Pool({ connectionString: url, max: 1, options: '-c synchronous_commit=off' });
  }

  /** Opens another store, as a separate process would. */
  async open(options: Partial<PostgresStoreOptions> = {}): Promise<PostgresStore> {
    const store = await openPostgresStore({
      connectionString: this.url,
      schema: this.schema,
      connectionsMax: 4,
      ...this.#options,
      ...options,
    });
    this.#stores.push(store);
    await this.#seedJitter();
    return store;
  }

  source(connectionString = this.url) {
    const source = postgresStore({ connectionString, schema: this.schema, connectionsMax: 4, ...this.#options });
    const open: typeof source.open = async (host) => {
      const store = await source.open(host);
      await this.#seedJitter();
      return store;
    };
    return { ...source, open };
  }

  async leaders(): Promise<number> {
    const text = "select 1 from pg_locks where locktype = 'advisory' and classid = $1::regclass::oid";
    return (await this.query(text, [`${this.schema}.queue`])).length;
  }

  async begin(): Promise<OpenTransaction<PostgresTransaction>> {
    const client = new pg.Client({ connectionString: this.url });
    // A terminated connection emits `error` in addition to failing its query.
    client.on('error', () => {});
    await client.connect();
    this.#begun.push(client);
    await client.query('begin');
    const end = async (how: 'commit' | 'rollback') => {
      await client.query(how);
      await client.end();
    };
    return { transaction: pgTransaction(client), commit: () => end('commit'), rollback: () => end('rollback') };
  }

  /** Closes all stores, and opens a new one. */
  async reopen(): Promise<JobStore> {
    await this.#endAll();
    return this.open();
  }

  /**
   * Closes all stores and empties the tables, which is faster than recreating them.
   * @param maxDeadRows A table with more is truncated. Any old transaction on the server keeps vacuum from removing
   * them, and they would add up until the store of a later test reported that transaction.
   */
  async empty(maxDeadRows = 2000): Promise<void> {
    await this.#endAll();
    const tables = await this.control<{ name: string; dead: number }>(
      `select relname as name, pg_stat_get_dead_tuples(oid)::int4 as dead
      from pg_class where relkind = 'r' and relnamespace = $1::regnamespace`,
      [this.schema],
    );
    const kept = ['migration', 'meta', 'listening', 'virtual_clock'];
    const texts = tables
      .filter(({ name }) => !kept.includes(name))
      .map(({ name, dead }) => `${dead > maxDeadRows ? 'truncate' : 'delete from'} ${this.schema}.${name};`);
    texts.push(`select setval(to_regclass('${this.schema}.jitter_draws'), 1, false);`);
    await this.control(`${texts.join(' ')} update ${this.schema}.meta set opened = false;`);
  }

  async close(): Promise<void> {
    await this.#endAll();
    if (!this.#control.ending) await this.#control.end();
    await this.query(`drop schema if exists ${this.schema} cascade`);
  }

  async locksAreFree(): Promise<void> {
    const text = `select 1 from pg_locks where locktype = 'advisory' and classid in (
      '${this.schema}.process'::regclass::oid, '${this.schema}.queue'::regclass::oid)`;
    while ((await this.control(text)).length > 0);
  }

  /** Runs a frequent statement that never blocks, on a connection that stays open. */
  async control<Row>(text: string, values: unknown[] = []): Promise<Row[]> {
    return (await this.#control.query(text, values)).rows as Row[];
  }

  /** Runs a statement on a new connection. */
  async query<Row>(text: string, values: unknown[] = []): Promise<Row[]> {
    const client = new pg.Client({ connectionString: this.url });
    // As in `begin`.
    client.on('error', () => {});
    await client.connect();
    try {
      // A query without values can contain several statements.
      return (await (values.length === 0 ? client.query(text) : client.query(text, values))).rows as Row[];
    } finally {
      await client.end();
    }
  }

  /**
   * The server draws the jitter, so this gives it the sequence of tools/test-run/setup/seeded-jitter.cjs, for every
   * process and role that uses the schema. It skips a function that a test has replaced, or that another role owns.
   */
  #seedJitter(): Promise<unknown> {
    const { schema } = this;
    const hash = `sha256(('${chooseSeed()} ' || nextval('${schema}.jitter_draws'))::bytea)`;
    this.#jitterSeeded ??= this.query(`do $$ begin
      if exists (select from pg_proc where oid = to_regproc('${schema}.fraction')
        and prosrc = 'select random()' and pg_has_role(proowner, 'usage')) then
        create sequence ${schema}.jitter_draws;
        create or replace function ${schema}.fraction() returns float8 language sql volatile security definer
          as $body$ select ('x' || encode(${hash}, 'hex'))::bit(32)::int8 / 2 ^ 32 $body$;
      end if;
    end $$`);
    return this.#jitterSeeded;
  }

  async #endAll(): Promise<void> {
    for (const client of this.#begun) await client.end();
    this.#begun = [];
    for (const store of this.#stores) await store.close();
    this.#stores = [];
  }
}
