import { InvalidArgumentError } from '@holdfast/contract';
import {
  acquireWithTimeout,
  type CheckedSqlOptions,
  checkedSqlConnection,
  checkedSqlOptions,
  PoolSockets,
  type SqlConnectionOptions,
  type SqlStoreOptions,
  URL_HINT,
} from '@holdfast/sql-store';
import pg from 'pg';
import { clientConfig } from './connection/client-config.js';
import { ignoreErrorEvents } from './connection/error-events.js';
import type { PostgresPool } from './connection/pool.js';

/** Where the database is: a URL, options of `pg`, or a pool of the caller's. */
export type PostgresConnection = SqlConnectionOptions<PostgresPool>;

/** What may lose what it answered (`acceptDataLoss`) is a database with `synchronous_commit = off`. */
export interface PostgresStoreOptions extends PostgresConnection, SqlStoreOptions {
  /** Prepares statements once a connection. Default: as `session`. */
  readonly prepare?: boolean;
}

export interface CheckedConnection {
  readonly schema: string;
  /** For messages: without a password. */
  readonly location: string;
  readonly connectTimeoutMs: number;
  readonly callTimeoutMs: number;
  readonly isOwnPool: boolean;
  /** A pool of so many connections, and how to let go of it. One of the caller's is left as it is. */
  pool(connectionsMax: number, isSession: boolean): { readonly pool: PostgresPool; end(): Promise<void> };
}

export interface CheckedOptions extends CheckedConnection, CheckedSqlOptions {
  readonly prepare: boolean;
}

/** @throws InvalidArgumentError */
export function checkedOptions(options: PostgresStoreOptions): CheckedOptions {
  const checked = checkedSqlOptions(options);
  return { ...checkedConnection(options), ...checked, prepare: options.prepare ?? checked.session };
}

/** @throws InvalidArgumentError */
export function checkedConnection(options: PostgresConnection): CheckedConnection {
  const { pool } = options;
  const { schema, connectTimeoutMs, callTimeoutMs } = checkedSqlConnection(options);
  const config = clientConfig(options);
  return {
    schema,
    location: pool === undefined ? locationOf(config()) : 'of the given pool',
    connectTimeoutMs,
    callTimeoutMs,
    isOwnPool: pool === undefined,
    pool: (connectionsMax, isSession) =>
      pool === undefined
        ? ownPool(config, connectionsMax, { connectTimeoutMs, callTimeoutMs }, isSession)
        : givenPool(pool, callTimeoutMs),
  };
}

/**
 * All statements find their rows by an index. A planner that was told about a queue when it was empty would rather sort all of its jobs for
 * each claim, for as long as its statistics are old; measured with test/query-plans/claim-plan.test.ts. There is one good plan for all values, and to look for it
 * anew takes as long as a third of the claim.
 */
export const PLANNER =
  'set enable_seqscan = off; set enable_bitmapscan = off; set jit = off; set plan_cache_mode = force_generic_plan';

/**
 * The server does not notice that a call was given up. Its statement would go on waiting for a lock, beside those of all later calls until the server has no
 * connection left, and then lease jobs to nobody. A limit that the role has is kept.
 */
function statementLimit(ms: number): string {
  return `select set_config('statement_timeout', '${ms}', false) where current_setting('statement_timeout') = '0'`;
}

type TimeLimits = Pick<CheckedConnection, 'connectTimeoutMs' | 'callTimeoutMs'>;

function ownPool(config: () => pg.PoolConfig, max: number, limits: TimeLimits, isSession: boolean) {
  const { connectTimeoutMs, callTimeoutMs } = limits;
  const defaults = { keepAlive: true, application_name: 'holdfast', query_timeout: callTimeoutMs };
  // The pool has one limit for making a connection and for waiting until one is free, but a busy server is not one that cannot be reached.
  class Client extends pg.Client {
    constructor() {
      super({ ...defaults, ...config(), connectionTimeoutMillis: connectTimeoutMs });
    }
  }
  const connectionTimeoutMillis = Math.max(connectTimeoutMs, callTimeoutMs);
  const pool = new pg.Pool({ Client, ...defaults, ...config(), max, connectionTimeoutMillis });
  ignoreErrorEvents(pool);
  const sockets = new PoolSockets();
  pool.on('connect', (client) => {
    if (client instanceof pg.Client) sockets.add(client.connection.stream);
    // Behind a pooler a setting would stay with a connection that others use too.
    if (isSession) client.query(`${PLANNER}; ${statementLimit(callTimeoutMs)}`).catch(() => {});
  });
  return { pool, end: () => sockets.closeAfter(pool.end()) };
}

function givenPool(pool: PostgresPool, waitMs: number) {
  ignoreErrorEvents(pool);
  const connect = () => acquireWithTimeout(waitMs, pool.connect());
  return { pool: { options: pool.options ?? {}, on: pool.on.bind(pool), connect }, end: async () => {} };
}

/** Host, port and database, as the driver understands them. @throws InvalidArgumentError */
function locationOf(config: pg.PoolConfig): string {
  const { host, port, database } = clientOf(config);
  return `${host}:${port}/${database ?? ''}`;
}

function clientOf(config: pg.PoolConfig): pg.Client {
  const { connectionString } = config;
  const isText = connectionString === undefined || typeof connectionString === 'string';
  try {
    if (isText) return new pg.Client(config);
  } catch (error) {
    if (!(error instanceof TypeError && 'code' in error && error.code === 'ERR_INVALID_URL')) throw error;
  }
  // Neither the text nor the error of the driver: a password may be in them.
  const given = isText ? 'a text that is no URL' : typeof connectionString;
  throw new InvalidArgumentError('connectionString', given, 'a URL: postgres://user@host/database', URL_HINT);
}
