import { StoreOpenError } from '@holdfast/contract';
import { sql } from '../sql/sql-text.js';
import type { StepContext } from '../sql/step-context.js';

/** Seconds to wait for the lock. This is less than the default call timeout. */
const LOCK_S = 20;

/**
 * Lets processes that start together change the schema one at a time.
 * @param runSql must run every statement on the same connection
 */
export async function withNamedLock<Result>(
  runSql: StepContext['rows'],
  name: string,
  location: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const [row] = await runSql<{ got: number | null }>(sql`select get_lock(${name}, ${LOCK_S}) as got`);
  if (row?.got !== 1) throw new StoreOpenError(location, 'another process is migrating the schema. Try again.');
  try {
    return await work();
  } finally {
    await runSql(sql`select release_lock(${name})`);
  }
}
