import type { Duplex } from 'node:stream';
import { InvalidArgumentError } from '@holdfast/contract';
import { checkedMs } from '@holdfast/contract/rules';
import {
  acquireWithTimeout,
  type CheckedSqlOptions,
  checkedSqlConnection,
  checkedSqlOptions,
  POLL_INTERVAL_MS_MIN,
  PoolSockets,
  type SqlConnectionOptions,
  type SqlStoreOptions,
} from '@holdfast/sql-store';
import mysql from 'mysql2/promise';
import { isTlsUnsupported } from './connection/database-errors.js';
import type { MysqlPool } from './connection/pool.js';
import { type PoolConfig, poolConfig } from './connection/pool-config.js';

/** Where the database is: a URL, options of `mysql2`, or a pool of `mysql2/promise` of the caller's. The schema is a database on the server. */
export type MysqlConnection = SqlConnectionOptions<MysqlPool>;

/** What may lose what it answered (`acceptDataLoss`) is a server with other values of `innodb_flush_log_at_trx_commit` or `sync_binlog` than 1. */
export interface MysqlStoreOptions extends MysqlConnection, SqlStoreOptions {
  /** A waiting claim looks this often where jobs were found a moment ago. Default: 50, or `pollMs` if that is less. */
  readonly pollMsMin?: number;
}

export interface CheckedConnection {
  /** The option `schema`. Without it, the server's state decides. */
  readonly requestedSchema: string | undefined;
  /** For messages: without a password. */
  readonly location: string;
  readonly connectTimeoutMs: number;
  readonly callTimeoutMs: number;
  readonly isOwnPool: boolean;
  /** A pool of so many connections, and how to let go of it. One of the caller's is left as it is. */
  pool(connectionsMax: number): { readonly pool: MysqlPool; end(): Promise<void> };
}

export interface CheckedOptions extends CheckedConnection, CheckedSqlOptions {
  readonly pollMsMin: number;
}

const POLL_MS_MIN = 50;
/** Then the call is made again, so that nobody waits for a lock that another waits for in turn. */
const LOCK_WAIT_S = 3;

/** @throws InvalidArgumentError */
export function checkedOptions(options: MysqlStoreOptions): CheckedOptions {
  const checked = checkedSqlOptions(options);
  const { pollMsMin = Math.min(POLL_MS_MIN, checked.pollMs) } = options;
  if (checked.session) checkRoom(options.pool);
  return {
    ...checkedConnection(options),
    ...checked,
    pollMsMin: checkedMs('pollMsMin', pollMsMin, POLL_INTERVAL_MS_MIN, checked.pollMs),
  };
}

/** A store that keeps the only connection has none for its calls. */
function checkRoom(pool: MysqlPool | undefined): void {
  const limit = pool?.pool?.config?.connectionLimit;
  if (limit !== 1) return;
  const allowed = 'at least 2, because the store keeps a connection';
  throw new InvalidArgumentError('The connectionLimit of the given pool', limit, allowed, 'Or say session: false.');
}

/** @throws InvalidArgumentError */
export function checkedConnection(options: MysqlConnection): CheckedConnection {
  const { pool } = options;
  const { schema: _, ...checked } = checkedSqlConnection(options);
  const config = poolConfig(options);
  return {
    ...checked,
    requestedSchema: options.schema,
    location: pool === undefined ? config.location : 'of the given pool',
    isOwnPool: pool === undefined,
    pool: (connectionsMax) =>
      pool === undefined ? ownPool(config, connectionsMax, checked) : givenPool(pool, checked.callTimeoutMs),
  };
}

/**
 * READ COMMITTED, because the usual level locks gaps. The mode is that of a new MySQL, so that nothing is cut off without a word and texts are written as
 * the driver expects.
 */
const SETTINGS = [
  'set names utf8mb4 collate utf8mb4_unicode_ci',
  'set session autocommit = 1',
  'set session transaction isolation level read committed',
  `set session sql_mode = 'ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION', innodb_lock_wait_timeout = ${LOCK_WAIT_S}`,
];
/** Whoever was cut off in a transaction would hold its locks until the server notices, which takes hours as it is set up usually. */
const SILENCE_S_MIN = 3;

/** Whatever the application has chosen for itself in the same URL or options: a time that comes as a text cannot be added to. */
const READING = { supportBigNumbers: false, bigNumberStrings: false, typeCast: true };

type TimeLimits = Pick<CheckedConnection, 'connectTimeoutMs' | 'callTimeoutMs'>;

function ownPool({ options, isTlsOptional }: PoolConfig, connectionLimit: number, limits: TimeLimits) {
  const first = driverPool(options, connectionLimit, limits);
  if (!isTlsOptional) return first;
  const { ssl: _, ...withoutTls } = options;
  const plain = driverPool(withoutTls, connectionLimit, limits);
  let current = first;
  const getConnection = () =>
    current.pool.getConnection().catch((error: unknown) => {
      if (!isTlsUnsupported(error)) throw error;
      current = plain;
      return plain.pool.getConnection();
    });
  const end = async () => {
    await Promise.all([first.end(), plain.end()]);
  };
  return { pool: { getConnection }, end };
}

function driverPool(
  config: mysql.PoolOptions,
  connectionLimit: number,
  { connectTimeoutMs, callTimeoutMs }: TimeLimits,
) {
  const waitS = Math.max(SILENCE_S_MIN, Math.ceil(callTimeoutMs / 1000));
  const own = { connectionLimit, charset: 'utf8mb4_unicode_ci', enableKeepAlive: true };
  const pool = mysql.createPool({ connectTimeout: connectTimeoutMs, ...config, ...own });
  const sockets = new PoolSockets();
  pool.pool.on('connection', (connection) => {
    // The pool listens only for the first error of a connection. A second one without a listener would end the process.
    connection.on('error', () => {});
    if ('stream' in connection) sockets.add(connection.stream as Duplex);
    // Not among the options of the pool, where the URL wins over a `false`.
    Object.assign(connection.config, READING);
    // Sent before whatever the connection was made for. One that fails is told by that.
    for (const setting of [...SETTINGS, `set session wait_timeout = ${waitS}`]) connection.query(setting, () => {});
  });
  const getConnection = () => acquireWithTimeout(Math.max(connectTimeoutMs, callTimeoutMs), pool.getConnection());
  return { pool: { getConnection }, end: () => sockets.closeAfter(pool.end()) };
}

function givenPool(pool: MysqlPool, waitMs: number) {
  return { pool: { getConnection: () => acquireWithTimeout(waitMs, pool.getConnection()) }, end: async () => {} };
}
