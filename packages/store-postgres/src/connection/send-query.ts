import { withTimeout } from '@holdfast/sql-store';
import { types } from '../sql/bound-values.js';
import type { PostgresPoolClient, PostgresQuery } from './pool.js';

/**
 * The driver's timeout also expires while the event loop is blocked, so it is much longer than the store's. It still
 * overrides that of the pool, and closes an unresponsive connection in the driver's pipeline mode.
 */
export function driverTimeoutMs(timeoutMs: number): number {
  return 10 * timeoutMs;
}

/** Runs a query with the store's type parsers and timeout, whatever the settings of the pool. */
export async function sendQuery<Row>(
  client: PostgresPoolClient,
  query: PostgresQuery,
  timeoutMs: number,
): Promise<Row[]> {
  const { rows } = await withTimeout(
    timeoutMs,
    client.query({ ...query, types, query_timeout: driverTimeoutMs(timeoutMs) }),
  );
  return rows as Row[];
}
