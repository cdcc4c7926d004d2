import { StoreOpenError } from '@holdfast/contract';
import { sql } from '../sql/sql-text.js';
import type { Work } from '../sql/step-context.js';

/** How long a process waits for another one: less than a call may take. */
const LOCK_S = 20;

/**
 * Lets processes that start together change the schema one at a time.
 * @param ask runs every statement on the same connection
 */
export async function withNamedLock<Result>(
  ask: Work['rows'],
  name: string,
  location: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const [row] = await ask<{ got: number | null }>(sql`select get_lock(${name}, ${LOCK_S}) as got`);
  if (row?.got !== 1) throw new StoreOpenError(location, 'another process is migrating its schema. Try again.');
  try {
    return await work();
  } finally {
    await ask(sql`select release_lock(${name})`);
  }
}
