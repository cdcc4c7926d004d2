import { StoreFailedError } from '@holdfast/contract';
import { atMost, sql } from '../sql/sql-text.js';
import { LAST_INSERTED, ROLLED_BACK, type StatementContext } from '../sql/statement-context.js';

/** The number of newest changes among which a transaction searches for its own. */
const RECENT_CHANGES_MAX = 1000;

/**
 * Finds a mark for a library that reports no insert ids: a `job_change` row that the transaction sees although it is
 * not committed. Any such row is its own. The search is the last resort, because it locks rows under SERIALIZABLE.
 * @returns `undefined` if no uncommitted row is found, for example outside a transaction
 */
export async function findMark(db: StatementContext, latest: StatementContext): Promise<number | undefined> {
  const [hint] = await db.rows<{ number: number }>(
    sql`select id as number from hf.job_change where id = ${LAST_INSERTED}`,
  );
  if (hint !== undefined && (await firstUncommitted(latest, [hint.number])) !== undefined) return hint.number;
  const rows = await db.rows<{ number: number }>(
    sql`select id as number from hf.job_change order by id desc ${atMost(RECENT_CHANGES_MAX)}`,
  );
  if (rows.length === 0) throw new StoreFailedError('rejected', ROLLED_BACK);
  const ids = rows.map(({ number }) => number);
  return firstUncommitted(latest, ids);
}

/** An id below the settled bound is ruled out, because the sweep may have deleted its committed row. */
async function firstUncommitted(latest: StatementContext, ids: readonly number[]): Promise<number | undefined> {
  const rows = await latest.rows<{ below: number; id: number | null }>(
    sql`select s.below, c.id from hf.settled_changes s left join hf.job_change c on c.id in (${ids})`,
  );
  const committed = new Set(rows.map(({ id }) => id));
  return ids.find((id) => id >= rows[0]!.below && !committed.has(id));
}
