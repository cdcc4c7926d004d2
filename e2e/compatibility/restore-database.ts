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

interface OpenOptions {
  readonly connectionString: string;
  readonly schema: string;
  readonly retention?: RetentionOptions;
}

export interface Database {
  /** The prefix of its files in a release. */
  readonly name: string;
  readonly urlVariable: string;
  readonly localUrl: string;
  run(url: string, script: string): Promise<void>;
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
    const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
    await client.connect();
    await client.query(script).finally(() => client.end());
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
  drop: (schema) => `drop database if exists ${schema}`,
  open: openMysqlStore,
  openWithOffset(options, offsetMs) {
    const now = new SqlText(`(${REAL_ENVIRONMENT.now.text} + ${offsetMs})`);
    return openMysqlStoreIn(options, { ...REAL_ENVIRONMENT, now });
  },
};

/** Why the database's tests must be skipped, if they must. A server that the environment names is never skipped. */
export async function skipReason({ urlVariable, localUrl, run }: Database): Promise<string | undefined> {
  if (process.env[urlVariable] !== undefined) return undefined;
  return run(localUrl, 'select 1').then(
    () => undefined,
    () => `no server is available at ${localUrl}, and ${urlVariable} is not set`,
  );
}

/** Loads the dump into a schema with a unique name. */
export async function restoreDatabase(database: Database, release: Release): Promise<RestoredStore> {
  const url = process.env[database.urlVariable] ?? database.localUrl;
  const schema = `holdfast_released_${randomUUID().slice(0, 8)}`;
  const expected = release.json<ExpectedData>(`${database.name}.expected.json`);
  const remove = () => database.run(url, database.drop(schema));
  try {
    await database.run(url, release.text(`${database.name}.sql.gz`).replaceAll('holdfast_released', schema));
  } catch (error) {
    await remove();
    throw error;
  }
  const clock = clockFor(expected);
  const options = { connectionString: url, schema, ...retentionOf(expected) };
  return { expected, clock, remove, open: () => database.openWithOffset(options, clock.now() - Date.now()) };
}
