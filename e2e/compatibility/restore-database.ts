import { randomUUID } from 'node:crypto';
import type { JobStore, RetentionOptions } from '@holdfast/contract';
import { openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { type ExpectedData, retentionOf } from './expected-data.js';
import type { Release } from './release.js';
import { AGE_MS, type RestoredStore } from './restored-store.js';

const CONNECT_TIMEOUT_MS = 5000;
/** The latest recorded time is the deletion of a dead flow, 14 days after `holdsUntilMs`. */
const MARGIN_MS = 15 * 86_400_000;
/** Throughput rows store their time as a number of these intervals. */
const STEP_MS = 10_000;

export interface Database {
  /** The prefix of its files in a release. */
  readonly name: string;
  readonly urlVariable: string;
  readonly localUrl: string;
  run(url: string, script: string): Promise<void>;
  drop(schema: string): string;
  open(options: { connectionString: string; schema: string; retention?: RetentionOptions }): Promise<JobStore>;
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
  const expectedFile = `${database.name}.expected.json`;
  const shift = timeShift(release.json(expectedFile));
  const expected: ExpectedData = JSON.parse(shift(release.text(expectedFile)));
  const remove = () => database.run(url, database.drop(schema));
  try {
    await database.run(url, shift(release.text(`${database.name}.sql.gz`)).replaceAll('holdfast_released', schema));
  } catch (error) {
    await remove();
    throw error;
  }
  return {
    expected,
    remove,
    open: () => database.open({ connectionString: url, schema, ...retentionOf(expected) }),
  };
}

/**
 * Returns a function that moves the timestamps in a text so that the data was written `AGE_MS` ago. Numbers outside the
 * recorded period, such as durations and the fixed dates that the caller chose, stay as they are.
 */
function timeShift(expected: ExpectedData): (text: string) => string {
  // Steps belong to a job by a hash of its enqueue time. Such data was recorded to stay valid for ten years instead.
  if ('durable' in expected) return (text) => text;
  const { writtenAtMs, holdsUntilMs } = expected;
  const shiftMs = Math.round((Date.now() - AGE_MS - writtenAtMs) / STEP_MS) * STEP_MS;
  const isRecorded = (ms: number) => ms >= writtenAtMs - STEP_MS && ms <= holdsUntilMs + MARGIN_MS;
  return (text) =>
    text.replace(/\b\d{9,13}\b/g, (digits) => {
      const unitMs = [1, STEP_MS].find((unit) => isRecorded(Number(digits) * unit));
      return unitMs === undefined ? digits : String(Number(digits) + shiftMs / unitMs);
    });
}
