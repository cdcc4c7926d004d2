import { DEFAULT_SCHEMA } from '@holdfast/sql-store';
import { isDenied } from '../connection/database-errors.js';
import { sql } from '../sql/sql-text.js';
import { applicationDatabase } from './discovery.js';
import type { MigrationPlan } from './migrator.js';

/**
 * The row of the `migration` table whose `what` names the application's database. Every release ignores this version.
 * A table or column of its own would need privileges that the user may lack, and an entry would move with the jobs.
 */
const RECORD_VERSION = 0;

/**
 * All connections to a server have the same default schema, whichever database they name. This records the first such
 * database that uses the store.
 * @param requested the `schema` option, with which an application chooses to share the store
 * @returns a warning if the application uses the store of another database by default
 */
export async function checkApplicationDatabase(
  { database, schema }: MigrationPlan,
  requested: string | undefined,
): Promise<string | undefined> {
  if (schema.name !== DEFAULT_SCHEMA) return undefined;
  return database.connected(async (runSql) => {
    const own = await applicationDatabase(runSql);
    if (own === undefined) return undefined;
    await runSql(sql`
      insert ignore into hf.migration (version, what, ran_at_ms) values (${RECORD_VERSION}, ${own}, ${database.latest.now})`).catch(
      (error: unknown) => {
        if (!isDenied(error)) throw error;
      },
    );
    const [first] = await runSql<{ what: string }>(
      sql`select what from hf.migration where version = ${RECORD_VERSION}`,
    );
    if (first === undefined || first.what === own || requested !== undefined) return undefined;
    return (
      `This application uses the database ${own}, but its jobs are in the database ${schema.name}, which an ` +
      `application with the database ${first.what} used first. Each can run the other's jobs. To separate them, set ` +
      "the store's schema option to a different name in one of them, which then starts with empty queues. " +
      `To share the jobs, set schema: '${schema.name}'.`
    );
  });
}
