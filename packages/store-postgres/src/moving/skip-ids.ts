import { StoreOpenError } from '@holdfast/contract';
import { Database } from '../connection/database.js';
import { checkedConnection, type PostgresConnection } from '../options.js';
import { inSchema } from '../sql/schema.js';
import { HAS_ID_PROTECTION, PROTECT_IDS } from '../statements/id-protection.js';

/** Advances the store's counters as after a failover. */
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
    await database.run({ text: inSchema(PROTECT_IDS, schema) }, [true]);
  } finally {
    await end();
  }
}
