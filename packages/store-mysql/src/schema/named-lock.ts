import { StoreOpenError } from '@holdfast/contract';
import { MIGRATION_TIMEOUT_MS } from '@holdfast/sql-store/internal';
import { sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';

/**
 * Lets processes that start together change the schema one at a time.
 * @param runSql must run every statement on the same connection; its timeout limits the wait
 */
export async function withNamedLock<Result>(
  runSql: StatementContext['rows'],
  name: string,
  location: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const [row] = await runSql<{ got: number | null }>(
    sql`select get_lock(${name}, ${MIGRATION_TIMEOUT_MS / 1000}) as got`,
  );
  if (row?.got !== 1) throw new StoreOpenError(location, 'another process is migrating the schema. Try again.');
  try {
    return await work();
  } finally {
    await runSql(sql`select release_lock(${name})`);
  }
}
