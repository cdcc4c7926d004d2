import { execFileSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import type { JobStore, RetentionOptions } from '@holdfast/contract';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { openMysqlStoreIn, REAL_ENVIRONMENT } from '../../packages/store-mysql/src/open-mysql-store.js';
import { SqlText } from '../../packages/store-mysql/src/sql/sql-text.js';
import { type ExpectedData, retentionOf } from './expected-data.js';
import type { Release } from './release.js';
import { clockFor, type RestoredStore } from './restored-store.js';

const CONNECT_TIMEOUT_MS = 5000;
const DUMP_OPTIONS = { encoding: 'utf8', maxBuffer: 2 ** 28 } as const;
/** The `asOf` of a stored plan: the store's id, then the server's id and a transaction number in base 36. */
const AS_OF = /("asOf":"[0-9a-f]{32})\w+\.(\w+)/g;

interface OpenOptions {
  readonly connectionString: string;
  readonly schema: string;
  readonly retention?: RetentionOptions;
}

type RestoredDatabase = RestoredStore & { readonly url: string; readonly schema: string };

export interface Database {
  /** The prefix of its files in a release. */
  readonly name: string;
  readonly urlVariable: string;
  readonly localUrl: string;
  run(url: string, script: string): Promise<void>;
  /** Replaces what ties a dump to the server that wrote it. */
  adaptDump?(url: string, dump: string): Promise<string>;
  readonly dumpProgram: string;
  /** A script that `run` can load, without owners, host names or the offset of the clock. */
  dump(url: string, schema: string): string;
  drop(schema: string): string;
  open(options: OpenOptions): Promise<JobStore>;
  /** Opens an existing schema, whose statements then add this offset to the server's time. */
  openWithOffset(options: OpenOptions, offsetMs: number): Promise<JobStore>;
}

export const POSTGRES: Database = {
  name: 'postgres',
  urlVariable: 'HOLDFAST_TEST_POSTGRES_URL',
  localUrl: 'postgres://postgres@127.0.0.1:5432/test',
  async run(url, script) {
    await queryPostgres(url, script);
  },
  adaptDump: adoptPlans,
  dumpProgram: 'pg_dump',
  dump(url, schema) {
    const options = ['--column-inserts', '--no-owner', '--no-privileges', '--encoding=UTF8'];
    // Only psql understands the commands that start with a backslash.
    return execFileSync(this.dumpProgram, [...options, `--schema=${schema}`, url], DUMP_OPTIONS)
      .replace(/^\\(un)?restrict \w+\n/gm, '')
      .replace(/(clock_timestamp\(\)\) \* 1000\)::int8) \+ -?\d+(?=\$\$)/, '$1');
  },
  drop: (schema) => `drop schema if exists ${schema} cascade`,
  open: openPostgresStore,
  async openWithOffset(options, offsetMs) {
    await this.run(
      options.connectionString,
      `create or replace function ${options.schema}.now_ms() returns int8 language sql volatile
        as 'select floor(extract(epoch from clock_timestamp()) * 1000)::int8 + ${offsetMs}'`,
    );
    return openPostgresStore(options);
  },
};

export const MARIADB: Database = {
  name: 'mariadb',
  urlVariable: 'HOLDFAST_TEST_MYSQL_URL',
  localUrl: 'mysql://root@127.0.0.1:3306/',
  async run(uri, script) {
    const connection = await mysql.createConnection({
      uri,
      multipleStatements: true,
      connectTimeout: CONNECT_TIMEOUT_MS,
    });
    try {
      const [rows] = await connection.query<mysql.RowDataPacket[]>('select version() as version');
      const isMariadb = rows[0]?.version.includes('MariaDB');
      // On MySQL the store creates the same tables with MySQL's equivalent collation.
      await connection.query(isMariadb ? script : script.replaceAll('utf8mb4_nopad_bin', 'utf8mb4_0900_bin'));
    } finally {
      await connection.end();
    }
  },
  dumpProgram: 'mariadb-dump',
  dump(url, schema) {
    const { hostname, port, username, password } = new URL(url);
    const server = [`--host=${hostname}`, `--port=${port || 3306}`, `--user=${decodeURIComponent(username)}`];
    const options = ['--single-transaction', '--hex-blob', '--skip-comments', '--default-character-set=utf8mb4'];
    const env = { ...process.env, MYSQL_PWD: decodeURIComponent(password) };
    const args = ['--no-defaults', '--protocol=tcp', ...server, ...options, '--databases', schema];
    const dump = execFileSync(this.dumpProgram, args, { ...DUMP_OPTIONS, env });
    if (!dump.includes('utf8mb4_nopad_bin'))
      throw new Error(`${hostname} runs MySQL. Set ${this.urlVariable} to a MariaDB server.`);
    // Only MariaDB's own client understands the line that enables its sandbox.
    return dump.replace(/^\/\*M?!999999.*\n/, '');
  },
  drop: (schema) => `drop database if exists ${schema}`,
  open: openMysqlStore,
  openWithOffset(options, offsetMs) {
    const now = new SqlText(`(${REAL_ENVIRONMENT.now.text} + ${offsetMs})`);
    return openMysqlStoreIn(options, { ...REAL_ENVIRONMENT, now });
  },
};

export function urlOf({ urlVariable, localUrl }: Database): string {
  return process.env[urlVariable] ?? localUrl;
}

/** Why the database's tests must be skipped, if they must. A server that the environment names is never skipped. */
export async function skipReason({ urlVariable, localUrl, run }: Database): Promise<string | undefined> {
  if (process.env[urlVariable] !== undefined) return undefined;
  return run(localUrl, 'select 1').then(
    () => undefined,
    () => `no server is available at ${localUrl}, and ${urlVariable} is not set`,
  );
}

/** Loads the dump into a schema with a unique name. */
export async function restoreDatabase(database: Database, release: Release, ageMs?: number): Promise<RestoredDatabase> {
  const url = urlOf(database);
  const schema = `holdfast_released_${randomUUID().slice(0, 8)}`;
  const expected = release.json<ExpectedData>(`${database.name}.expected.json`);
  const remove = () => database.run(url, database.drop(schema));
  try {
    const dump = release.text(`${database.name}.sql.gz`).replaceAll('holdfast_released', schema);
    await database.run(url, (await database.adaptDump?.(url, dump)) ?? dump);
  } catch (error) {
    await remove();
    throw error;
  }
  const clock = clockFor(expected, ageMs);
  const options = { connectionString: url, schema, ...retentionOf(expected) };
  const open = () => database.openWithOffset(options, clock.now() - Date.now());
  return { expected, url, schema, clock, open, remove };
}

/**
 * The plan of a bulk operation is valid only on the PostgreSQL server that made it. To test an upgrade on the same
 * server, this gives each plan the test server's id, and advances a new server to the plan's transaction number.
 */
async function adoptPlans(url: string, dump: string): Promise<string> {
  const transactions = Array.from(dump.matchAll(AS_OF), (match) => Number.parseInt(match[2]!, 36));
  if (transactions.length === 0) return dump;
  await queryPostgres(
    url,
    `do $$ begin while pg_current_xact_id() < '${Math.max(...transactions)}' loop commit; end loop; end $$`,
  );
  const { rows } = await queryPostgres(url, 'select system_identifier::text as id from pg_control_system()');
  const serverId = BigInt(rows[0].id).toString(36);
  return dump.replace(AS_OF, (_, start, transaction) => `${start}${serverId}.${transaction}`);
}

async function queryPostgres(url: string, script: string): Promise<pg.QueryResult> {
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
  await client.connect();
  return client.query(script).finally(() => client.end());
}
