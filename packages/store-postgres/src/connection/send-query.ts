import { types } from '../sql/bound-values.js';
import type { PostgresPoolClient, PostgresQuery } from './pool.js';

/** Runs a query with the store's type parsers and timeout, whatever the settings of the pool. */
export async function sendQuery<Row>(
  client: PostgresPoolClient,
  query: PostgresQuery,
  timeoutMs: number,
): Promise<Row[]> {
  const { rows } = await client.query({ ...query, types, query_timeout: timeoutMs });
  return rows as Row[];
}
