import { promiseApi, usesCallbacks } from '@holdfast/contract/internal';
import type { JobMap } from '../job-options/job-options.js';
import { LOCK_SILENCE_MS } from './outbox.js';
import { quotedTable } from './table-name.js';
import { type ColumnValue, type OutboxSession, TableOutbox, type TableOutboxOptions } from './table-outbox.js';

/** How long the server waits for the next statement, and for the client to read a result. */
const TIMEOUTS = ['wait_timeout', 'net_write_timeout'];
const SET_TIMEOUTS = `SET ${TIMEOUTS.map(
  (name) => `@holdfast_${name} = @@session.${name}, SESSION ${name} = ${LOCK_SILENCE_MS / 1000}`,
).join(', ')}`;
const RESET_TIMEOUTS = `SET ${TIMEOUTS.map((name) => `SESSION ${name} = @holdfast_${name}`).join(', ')}`;

/** A `mysql2/promise` connection on which `beginTransaction` was called. */
export interface MysqlOutboxConnection {
  query(text: string, values: ColumnValue[]): Promise<readonly [unknown, ...unknown[]]>;
}

/** A connection borrowed from a `mysql2/promise` pool. */
interface MysqlPoolConnection extends MysqlOutboxConnection {
  release(): void;
  destroy(): void;
}

/** A `mysql2/promise` `Pool`. */
export interface MysqlOutboxPool {
  getConnection(): Promise<MysqlPoolConnection>;
}

/**
 * Creates an outbox on a table in MySQL 8.0.13+ or MariaDB 10.6+. See docs/recipes/outbox.md.
 * @param pool The application's `mysql2` pool, with promises or callbacks. The outbox never closes it.
 * @throws InvalidArgumentError if the table name is invalid
 * @example
 * const outbox = mysqlOutbox<{ send: { to: string } }>(pool, { table: 'outbox' });
 */
export function mysqlOutbox<Jobs extends object = JobMap>(
  pool: MysqlOutboxPool | { promise(): MysqlOutboxPool },
  options: TableOutboxOptions,
): TableOutbox<MysqlOutboxConnection | { promise(): MysqlOutboxConnection }, Jobs> {
  const table = quotedTable(options.table, '`');
  return new TableOutbox<MysqlOutboxConnection | { promise(): MysqlOutboxConnection }, Jobs>(
    {
      table,
      // The optimizer prefers a full scan of a small table, which would block on rows that another relay has locked.
      byId: `${table} FORCE INDEX (PRIMARY)`,
      // With many ids, `DELETE ... WHERE id IN` scans the table despite the hint. The table has no alias, because an
      // alias would be resolved in the connection's default database.
      removal: (ids) => ({
        text:
          `DELETE ${table} FROM JSON_TABLE(?, '$[*]' COLUMNS (id bigint PATH '$')) AS carried ` +
          `STRAIGHT_JOIN ${table} FORCE INDEX (PRIMARY) ON ${table}.id = carried.id`,
        values: [`[${ids.join(',')}]`],
      }),
      // REPEATABLE READ would also lock the gap after the selected rows, which blocks inserts into the outbox.
      begin: [SET_TIMEOUTS, 'SET TRANSACTION ISOLATION LEVEL READ COMMITTED', 'START TRANSACTION'],
      reset: RESET_TIMEOUTS,
      placeholder: () => '?',
      connect: async () => sessionOf(await promiseApi<MysqlOutboxPool>(pool).getConnection()),
      run: (connection, { text, values }) => promiseApi<MysqlOutboxConnection>(connection).query(text, values),
      // Each call of `promise()` returns a new object for the same pool.
      isPool: (connection: object) =>
        connection === pool || ('getConnection' in connection && [connection, pool].some(usesCallbacks)),
    },
    options,
  );
}

/** Returns the `CREATE TABLE IF NOT EXISTS` statement for an outbox table. */
export function mysqlOutboxTable(table: string): string {
  return `CREATE TABLE IF NOT EXISTS ${quotedTable(table, '`')} (
  id bigint AUTO_INCREMENT PRIMARY KEY,
  request_id char(36) NOT NULL DEFAULT (uuid()),
  name varchar(255) NOT NULL,
  payload longtext NOT NULL,
  options longtext,
  refused text
) CHARACTER SET utf8mb4;`;
}

function sessionOf(connection: MysqlPoolConnection): OutboxSession {
  return {
    async rows(text, values) {
      const [rows] = await connection.query(text, values);
      return Array.isArray(rows) ? rows : [];
    },
    release(broken) {
      if (broken) connection.destroy();
      else connection.release();
    },
  };
}
