import type { JobStore } from '@holdfast/contract';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';

const CONNECT_TIMEOUT_MS = 2000;

type Row = Record<string, unknown>;

interface Database {
  readonly kind: string;
  readonly variable: string;
  readonly local: string;
  query(url: string, statement: string): Promise<Row[]>;
  open(connectionString: string, schema: string): Promise<JobStore>;
  drop(schema: string): string;
  /** The rows of all tables, and the values of all counters. */
  contents(url: string, schema: string): Promise<unknown>;
  /** The statements for a user who may only read the schema. Its name and password are the schema's name. */
  reader(schema: string): { readonly create: string; readonly remove: string };
}

export const DATABASES: readonly Database[] = [
  {
    kind: 'PostgreSQL',
    variable: 'HOLDFAST_TEST_POSTGRES_URL',
    local: 'postgres://postgres@127.0.0.1:5432/test',
    query: queryPostgres,
    open: (connectionString, schema) => openPostgresStore({ connectionString, schema }),
    drop: (schema) => `drop schema if exists ${schema} cascade`,
    contents: async (url, schema) => [
      await rowsOfTables(queryPostgres, url, schema),
      await queryPostgres(url, `select * from pg_sequences where schemaname = '${schema}' order by sequencename`),
    ],
    reader: (name) => ({
      create: `create role ${name} login password '${name}'; alter role ${name} set default_transaction_read_only = on;
        grant usage on schema ${name} to ${name}; grant select on all tables in schema ${name} to ${name}`,
      remove: `drop owned by ${name}; drop role ${name}`,
    }),
  },
  {
    kind: 'MySQL or MariaDB',
    variable: 'HOLDFAST_TEST_MYSQL_URL',
    local: 'mysql://root@127.0.0.1:3306/',
    query: queryMysql,
    open: (connectionString, schema) => openMysqlStore({ connectionString, schema }),
    drop: (schema) => `drop database if exists ${schema}`,
    contents: (url, schema) => rowsOfTables(queryMysql, url, schema),
    reader: (name) => ({
      create: `create user ${name} identified by '${name}'; grant select on ${name}.* to ${name}`,
      remove: `drop user if exists ${name}`,
    }),
  },
];

async function queryPostgres(connectionString: string, statement: string): Promise<Row[]> {
  const client = new pg.Client({ connectionString, connectionTimeoutMillis: CONNECT_TIMEOUT_MS });
  try {
    await client.connect();
    return (await client.query(statement)).rows;
  } finally {
    await client.end().catch(() => {});
  }
}

async function queryMysql(uri: string, statement: string): Promise<Row[]> {
  const connection = await mysql.createConnection({
    uri,
    connectTimeout: CONNECT_TIMEOUT_MS,
    multipleStatements: true,
  });
  try {
    return (await connection.query(statement))[0] as Row[];
  } finally {
    await connection.end();
  }
}

async function rowsOfTables(query: Database['query'], url: string, schema: string): Promise<Record<string, Row[]>> {
  const tables = await query(
    url,
    `select table_name as name from information_schema.tables where table_schema = '${schema}'`,
  );
  const rows: Record<string, Row[]> = {};
  for (const { name } of tables) rows[String(name)] = await query(url, `select * from ${schema}.${name}`);
  return rows;
}
