import { migratePostgresStore, type PostgresStore } from '../../src/index.js';
import type { PostgresHarness } from './test-database.js';

/** Opens a store that uses the general statements in transactions, as it does if a role may not call the function. */
async function openWithoutFunction(harness: PostgresHarness): Promise<PostgresStore> {
  const privilege = `execute on function ${harness.schema}.enqueue_with_options_v2`;
  await migratePostgresStore({ connectionString: harness.url, schema: harness.schema });
  await harness.control(`revoke ${privilege} from public`);
  return harness.open().finally(() => harness.control(`grant ${privilege} to public`));
}

/** The two ways in which a store enqueues one job with options in an application's transaction. */
export const ENQUEUE_ROUTES = {
  'the function': (harness: PostgresHarness) => harness.open(),
  'the general statements': openWithoutFunction,
};
