import { Database } from '../connection/database.js';
import { REAL_ENVIRONMENT } from '../open-mysql-store.js';
import { checkedConnection, type MysqlConnection } from '../options.js';
import { findSchema } from '../schema/discovery.js';

/** Advances the store's counters as after a failover. */
export async function skipMysqlIds(options: MysqlConnection): Promise<void> {
  const connection = checkedConnection(options);
  const { pool, end } = connection.pool(1);
  const server = new Database({ ...connection, pool, environment: REAL_ENVIRONMENT, reached: () => {} });
  try {
    await server.withSchema(await findSchema(server, connection.requestedSchema)).run('protectIds', [true]);
  } finally {
    await end();
  }
}
