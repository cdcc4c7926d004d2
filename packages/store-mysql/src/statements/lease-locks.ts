import type { LeaseKey, LeaseLockRow } from '@holdfast/sql-store';
import { slices } from '../sql/job-tables.js';
import { sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import type { StatementContext } from '../sql/statement-context.js';

type Found<Item> = Item & { readonly worker: string };

export const holdLeases: Statement<'holdLeases'> = {
  scope: 'transaction',
  run: (db, [leases]) => tryLeases(db, leases),
};

/**
 * An ack that was rolled back to a savepoint keeps its lock and is waited for. It is indistinguishable from a slow note
 * or extension, and skipping those would return `ok` for a lease that is about to expire.
 */
export const leasesToAwait: Statement<'leasesToAwait'> = {
  scope: 'readUncommitted',
  async run(db, [leases]) {
    const acked = new Set<number>();
    for (const slice of slices(leases.map(({ number }) => number))) {
      const rows = await db.rows<LeaseKey>(
        sql`select number, token from hf.ended where number in (${slice}) and state = 'completed'`,
      );
      for (const { token } of rows) acked.add(token);
    }
    return leases.filter(({ token }) => !acked.has(token));
  },
};

/** Returns the live leases, and locks those that no other transaction has locked. */
export async function tryLeases<Item extends LeaseKey>(
  db: StatementContext,
  items: readonly Item[],
): Promise<(Found<Item> & LeaseLockRow)[]> {
  const held = await findLeases(db, items, sql`for update skip locked`);
  const tokens = new Set(held.map(({ token }) => token));
  const others = items.filter(({ token }) => !tokens.has(token));
  return [...held, ...(await findLeases(db, others))].map((row) => ({ ...row, is_locked: !tokens.has(row.token) }));
}

async function findLeases<Item extends LeaseKey>(
  db: StatementContext,
  items: readonly Item[],
  lock = sql``,
): Promise<Found<Item>[]> {
  const rows = new Map<number, Found<LeaseKey>>();
  for (const slice of slices(items.map(({ token }) => token))) {
    const found = await db.rows<Found<LeaseKey>>(
      sql`select number, token, worker from hf.lease force index (primary) where token in (${slice}) ${lock}`,
    );
    for (const row of found) rows.set(row.token, row);
  }
  return items.flatMap((item) => {
    const row = rows.get(item.token);
    return row?.number === item.number ? [{ ...item, worker: row.worker }] : [];
  });
}
