/** Counts the commits that create entries without locking a stripe: end notices, and an application's commits. */
import { compareKeys } from '@holdfast/contract/internal';
import { DELETE_BATCH_ROWS } from '@holdfast/sql-store';
import { insertRows } from './inserts.js';
import { BY_ID, deleteRows } from './job-tables.js';
import { atMost, sql } from './sql-text.js';
import type { StatementContext } from './statement-context.js';

/** No key maps to this stripe, so folding never waits for a commit. */
const FOLDED_STRIPE = -1;

/** Appends a row for each namespace among the entries. */
export function countCommits(db: StatementContext, entries: readonly { readonly namespace: string }[]): Promise<void> {
  const namespaces = new Set(entries.map(({ namespace }) => namespace));
  const rows = [...namespaces].map((namespace) => ({ namespace }));
  return insertRows(db, 'hf.entry_ledger', rows);
}

/**
 * Moves a batch of rows to the counts in `entry_stripe`.
 * @returns whether more rows may remain
 */
export async function foldEntryLedger(db: StatementContext): Promise<boolean> {
  const lines = await db.rows<{ id: number; namespace: Buffer }>(
    sql`select id, namespace from hf.entry_ledger order by id ${atMost(DELETE_BATCH_ROWS)} for update skip locked`,
  );
  const counts = new Map<string, number>();
  for (const namespace of lines.map((line) => line.namespace.toString()).sort(compareKeys)) {
    counts.set(namespace, (counts.get(namespace) ?? 0) + 1);
  }
  const stripes = [...counts].map(([namespace, commits]) => ({ namespace, stripe: FOLDED_STRIPE, commits }));
  await insertRows(db, 'hf.entry_stripe', stripes, ' on duplicate key update commits = commits + values(commits)');
  const ids = lines.map(({ id }) => id);
  await deleteRows(db, 'entry_ledger', ids, BY_ID);
  return lines.length === DELETE_BATCH_ROWS;
}
