import type { JobStore, StoreRetentionOptions } from '@holdfast/contract';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';

/** A database server that an SQL store is measured on. */
export interface Database {
  readonly kind: 'postgres' | 'mysql';
  readonly url: string;
  open(schema: string, options?: StoreRetentionOptions): Promise<JobStore>;
  /** Returns the product name and version. */
  version(): Promise<string>;
  /** Refreshes the query planner's statistics. */
  analyze(schema: string): Promise<void>;
  drop(schema: string): Promise<void>;
}

export const DATABASE_OPTIONS = {
  postgres: {
    default: process.env.HOLDFAST_TEST_POSTGRES_URL ?? 'postgres://postgres@127.0.0.1:5432/test',
    help: 'the PostgreSQL URL, or "none"',
  },
  mysql: {
    default: process.env.HOLDFAST_TEST_MYSQL_URL ?? 'mysql://root@127.0.0.1:3306/',
    help: 'the MySQL or MariaDB URL, or "none"',
  },
};

export function chosenDatabases(urls: Readonly<Record<Database['kind'], string>>): Database[] {
  return (['postgres', 'mysql'] as const)
    .filter((kind) => urls[kind] !== 'none')
    .map((kind) => database(kind, urls[kind]));
}

export function database(kind: Database['kind'], url: string): Database {
  return kind === 'postgres' ? postgresDatabase(url) : mysqlDatabase(url);
}

/** Runs one statement on a connection of its own. */
export async function queryPostgres(url: string, text: string, values?: unknown[]): Promise<Record<string, string>[]> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query(text, values)).rows;
  } finally {
    await client.end();
  }
}

/** Vacuums and analyzes a PostgreSQL database, so that a result does not depend on when autovacuum last ran. */
export async function vacuum(url: string): Promise<void> {
  const tables = await queryPostgres(url, 'select relid::regclass::text as name from pg_stat_user_tables');
  await queryPostgres(url, `vacuum (analyze) ${tables.map(({ name }) => name).join(', ')}`);
}

async function queryMysql(uri: string, text: string, values?: string[]): Promise<Record<string, string>[]> {
  const connection = await mysql.createConnection({ uri });
  try {
    return (await connection.query(text, values))[0] as Record<string, string>[];
  } finally {
    await connection.end();
  }
}

const TABLES = 'select table_name as name from information_schema.tables where table_schema =';

function postgresDatabase(url: string): Database {
  return {
    kind: 'postgres',
    url,
    open: (schema, options) => openPostgresStore({ connectionString: url, schema, ...options }),
    async version() {
      const [row] = await queryPostgres(url, 'show server_version');
      return `PostgreSQL ${row?.server_version?.split(' ')[0]}`;
    },
    async analyze(schema) {
      const tables = await queryPostgres(url, `${TABLES} $1 and table_type = 'BASE TABLE'`, [schema]);
      await queryPostgres(url, `analyze ${tables.map(({ name }) => `${schema}."${name}"`).join(', ')}`);
    },
    drop: async (schema) => void (await queryPostgres(url, `drop schema if exists ${schema} cascade`)),
  };
}

function mysqlDatabase(url: string): Database {
  return {
    kind: 'mysql',
    url,
    open: (schema, options) => openMysqlStore({ connectionString: url, schema, ...options }),
    async version() {
      const [{ version = '' } = {}] = await queryMysql(url, 'select version() as version');
      return `${version.includes('MariaDB') ? 'MariaDB' : 'MySQL'} ${version.split('-')[0]}`;
    },
    async analyze(schema) {
      const tables = await queryMysql(url, `${TABLES} ?`, [schema]);
      await queryMysql(url, `analyze table ${tables.map(({ name }) => `${schema}.\`${name}\``).join(', ')}`);
    },
    drop: async (schema) => void (await queryMysql(url, `drop database if exists ${schema}`)),
  };
}
