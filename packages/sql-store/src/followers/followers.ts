/**
 * A follower is a suspended job that holds a dedupe key. It is resumed once it is the key's earliest holder.
 *
 * The transaction that stores a follower and the one that ends the earlier job cannot see each other, and neither may
 * wait for the other, because either can be an application's. Instead, each statement that stores a follower or
 * releases a key appends a *key check*. The check of the transaction that commits last becomes visible only when the
 * changes of both are, so processing every check resumes every follower.
 */
import { keyName } from '../enqueue/dedupe-plan.js';
import { BATCH_ROWS } from '../rows/counts.js';
import type { EnqueuedRow, KeyHolderRow, KeyRow } from '../rows/enqueue-rows.js';
import { isSuspended } from '../rows/suspension.js';
import type { AffectedRow, Queries, SqlDatabase, Statements } from '../statements.js';

export interface CheckedKeys {
  /** The number of checks that were completed. Fewer than `BATCH_ROWS` means that the others can wait. */
  readonly count: number;
  readonly resumed: readonly EnqueuedRow[];
}

/** Processes one batch of key checks. */
export function processKeyChecks(database: SqlDatabase): Promise<CheckedKeys> {
  return database.transaction(async (queries) => {
    const checks = await queries.run('takeKeyChecks', [BATCH_ROWS]);
    const followers = (await earliestHolders(queries, checks)).filter(isSuspended);
    if (followers.length === 0) return { count: checks.length, resumed: [] };
    const resumed = await queries.run('resumeJobs', [followers.map(({ number }) => number)]);
    const numbers = new Set(resumed.map(({ number }) => number));
    // Another transaction is replacing or changing these, so they are checked again later.
    const locked = followers.filter(({ number }) => !numbers.has(number));
    if (locked.length > 0) await queries.run('addKeyChecks', [locked]);
    return { count: checks.length - locked.length, resumed };
  });
}

/**
 * Resumes followers right after a call that released keys, ahead of the next sweep. It never rejects: the call has
 * already succeeded, and the sweep processes any checks that are left.
 */
export async function resumeFollowers(
  database: SqlDatabase,
  resumed: (jobs: readonly EnqueuedRow[]) => void,
): Promise<void> {
  for (let count = BATCH_ROWS; count >= BATCH_ROWS;) {
    const checked = await processKeyChecks(database).catch(() => ({ count: 0, resumed: [] }));
    resumed(checked.resumed);
    count = checked.count;
  }
}

/** A transferred follower loses its key, so no check would find it. It is resumed in the same transaction. */
export function transferAndResume(
  database: SqlDatabase,
  values: Statements['transfer']['values'],
): Promise<readonly AffectedRow[]> {
  return database.transaction(async (queries) => {
    const rows = await queries.run('transfer', values);
    const followers = rows.filter(({ was_follower }) => was_follower).map(({ number }) => number);
    if (followers.length > 0) await queries.run('resumeJobs', [followers]);
    return rows;
  });
}

async function earliestHolders(queries: Queries, checks: readonly KeyRow[]): Promise<KeyHolderRow[]> {
  if (checks.length === 0) return [];
  const keys = new Map(checks.map((check) => [keyName(check.queue_id, check.key), check]));
  const holders = await queries.run('keyHolders', [[...keys.values()]]);
  return holders.filter(({ queue_id, key }) => keys.delete(keyName(queue_id, key)));
}
