import type { MovableStore } from '@holdfast/contract/moving';
import { MovableSqlStore, MoveFailures } from '@holdfast/sql-store';
import { postgresErrors } from '../connection/database-errors.js';
import { checkedConnection, type PostgresConnection } from '../options.js';
import { PostgresMoving } from './moving-database.js';

/** Counting all jobs is a single statement, which can take long. */
const CALL_TIMEOUT_MS = 3_600_000;

/** Returns a PostgreSQL store as the source or target of a move. */
export function movablePostgresStore(options: Omit<PostgresConnection, 'callTimeoutMs'>): MovableStore {
  const all = { callTimeoutMs: CALL_TIMEOUT_MS, ...options };
  const connection = checkedConnection(all);
  const location = `${connection.location} (schema ${connection.schema})`;
  const failures = new MoveFailures(location, connection.location, postgresErrors);
  return new MovableSqlStore(new PostgresMoving(all, connection, location, failures), failures);
}
