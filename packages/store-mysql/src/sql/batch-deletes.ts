import { DELETE_BATCH_ROWS } from '@holdfast/sql-store';
import { givenRows, TEXT } from './given-rows.js';
import { slices } from './job-tables.js';
import { SqlText, sql } from './sql-text.js';
import { execute, type StatementContext } from './statement-context.js';

/** The columns of each primary key, with their types. */
const KEYS = {
  event: { id: 'bigint' },
  lease_expiry: { id: 'bigint' },
  throughput: { queue_id: 'int', step: 'bigint' },
  key_window: { queue_id: 'int', dedupe_key: TEXT },
  key_lock: { slot: 'smallint', digest: 'bigint' },
  awaited: { number: 'bigint', process_id: 'int' },
  request: { id: TEXT },
  limit_scope: { scope_key: TEXT },
  lane: { group_key: TEXT, queue_id: 'int' },
} as const;
type Table = keyof typeof KEYS;

/** The indexes that find the old rows of large tables. */
const AGE_INDEXES: Partial<Record<Table, string>> = { key_window: 'window_end', request: 'request_age' };

/**
 * Deletes a batch of matching rows, skipping locked ones. A plain `delete` would wait for every locked row it scans.
 * `is_blocked` assumes that the caller has found a matching row.
 */
export async function deleteBatch(db: StatementContext, table: Table, condition: SqlText) {
  const columns = new SqlText(Object.keys(KEYS[table]).join(', '));
  const keys = await db.rows<object>(
    sql`select ${columns} ${fromWhere(table, condition)} limit ${new SqlText(String(DELETE_BATCH_ROWS))} for update skip locked`,
  );
  await deleteKeys(db, table, keys);
  return [{ more: keys.length === DELETE_BATCH_ROWS, is_blocked: keys.length === 0 }];
}

/** Builds a statement that deletes old rows. It starts no transaction if there are none. */
export function forgetWhere<Values>(table: Table, isOld: (db: StatementContext, values: Values) => SqlText) {
  return {
    scope: 'transaction',
    hasWork: async (db: StatementContext, values: Values) =>
      (await db.rows(sql`select * ${fromWhere(table, isOld(db, values))} limit 1`)).length > 0,
    run: (db: StatementContext, values: Values) => deleteBatch(db, table, isOld(db, values)),
  } as const;
}

function fromWhere(table: Table, condition: SqlText): SqlText {
  const hint = table in AGE_INDEXES ? ` force index (${AGE_INDEXES[table]})` : '';
  return sql`${new SqlText(`from hf.${table}${hint}`)} where ${condition}`;
}

/** The keys are joined, as in `deleteRows`, so that no other row is read. */
export async function deleteKeys(db: StatementContext, table: Table, keys: readonly object[]): Promise<void> {
  const name = new SqlText(`hf.${table}`);
  const isSame = Object.keys(KEYS[table]).map((column) => `hf.${table}.${column} = g.${column}`);
  for (const slice of slices(keys)) {
    await execute(
      db,
      sql`
      delete ${name} from ${givenRows(slice, KEYS[table])}
      straight_join ${name} force index (primary) on ${new SqlText(isSame.join(' and '))}`,
    );
  }
}
