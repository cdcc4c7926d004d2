import { StoreOpenError } from '@holdfast/contract';
import { Database } from '../connection/database.js';
import { checkedConnection, type PostgresConnection } from '../options.js';
import { skipIds } from '../schema/adoption.js';
import { inSchema } from '../sql/schema.js';
import { HAS_ID_PROTECTION } from '../statements/id-protection.js';

/** Advances the store's counters as after a failover, and past the values in its rows. */
export async function skipPostgresIds(options: PostgresConnection): Promise<void> {
  const connection = checkedConnection(options);
  const { schema, location } = connection;
  const { pool, end } = connection.pool(1, false);
  const database = new Database({ ...connection, pool, prepare: false, reached: () => {} });
  try {
    if ((await database.run({ text: inSchema(HAS_ID_PROTECTION, schema) })).length === 0) {
      const problem = `schema ${schema} has no store, or lacks migrations.`;
      throw new StoreOpenError(location, `${problem} Check the schema, or run migratePostgresStore first.`);
    }
    await skipIds(database, schema);
  } finally {
    await end();
  }
}
