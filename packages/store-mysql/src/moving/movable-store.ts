import type { MovableStore } from '@holdfast/contract/moving';
import { MovableSqlStore, MoveFailures } from '@holdfast/sql-store';
import { mysqlErrors } from '../connection/database-errors.js';
import { checkedConnection, type MysqlConnection } from '../options.js';
import { MysqlMoving } from './moving-database.js';

/** Counting all jobs is a single statement, which can take long. */
const CALL_TIMEOUT_MS = 3_600_000;

/** Returns a MySQL or MariaDB store as the source or target of a move. */
export function movableMysqlStore(options: Omit<MysqlConnection, 'callTimeoutMs'>): MovableStore {
  const all = { callTimeoutMs: CALL_TIMEOUT_MS, ...options };
  const connection = checkedConnection(all);
  const { requestedSchema } = connection;
  const location =
    requestedSchema === undefined ? connection.location : `${connection.location} (schema ${requestedSchema})`;
  const failures = new MoveFailures(location, connection.location, mysqlErrors);
  return new MovableSqlStore(new MysqlMoving(all, connection, location, failures), failures);
}
