import { DELETE_BATCH_ROWS } from '@holdfast/sql-store';
import { slices } from './job-tables.js';
import { SqlText, sql } from './sql-text.js';
import type { StepContext } from './step-context.js';

/** Early MySQL 8.0 cannot compare the tables' collation with the default one. MariaDB skips the versioned comment. */
const TEXT = 'varchar(255) character set utf8mb4 /*!80017 collate utf8mb4_0900_bin */';

/** The columns of each primary key, with their types. */
const KEYS = {
  event: { id: 'bigint' },
  lease_expiry: { id: 'bigint' },
  throughput: { queue_id: 'int', step: 'bigint' },
  key_window: { queue_id: 'int', dedupe_key: TEXT },
  awaited: { number: 'bigint', process_id: 'int' },
  request: { id: TEXT },
} as const;
type Table = keyof typeof KEYS;

/**
 * Deletes a batch of matching rows, skipping locked ones. A plain `delete` would wait for every locked row it scans.
 */
export async function deleteBatch(db: StepContext, table: Table, condition: SqlText) {
  const keys = await db.rows<object>(
    sql`${keysOf(table, condition)} limit ${new SqlText(String(DELETE_BATCH_ROWS))} for update skip locked`,
  );
  for (const slice of slices(keys)) await db.rows(deletion(table, slice));
  return [{ more: keys.length === DELETE_BATCH_ROWS }];
}

/** Builds a step that deletes old rows. It starts no transaction if there are none. */
export function forgetWhere<Values>(table: Table, isOld: (db: StepContext, values: Values) => SqlText) {
  return {
    scope: 'transaction',
    hasWork: async (db: StepContext, values: Values) =>
      (await db.rows(sql`${keysOf(table, isOld(db, values))} limit 1`)).length > 0,
    run: (db: StepContext, values: Values) => deleteBatch(db, table, isOld(db, values)),
  } as const;
}

function keysOf(table: Table, condition: SqlText): SqlText {
  return sql`${new SqlText(`select ${Object.keys(KEYS[table]).join(', ')} from hf.${table}`)} where ${condition}`;
}

/** The keys are joined, as in `deleteRows`, so that no other row is read. */
function deletion(table: Table, keys: readonly object[]): SqlText {
  const columns = Object.entries(KEYS[table]);
  const given = columns.map(([name, type]) => `${name} ${type} path '$.${name}'`).join(', ');
  const isSame = columns.map(([name]) => `hf.${table}.${name} = k.${name}`).join(' and ');
  const text = `delete hf.${table} from json_table(?, '$[*]' columns (${given})) k
    straight_join hf.${table} force index (primary) on ${isSame}`;
  return new SqlText(text, [JSON.stringify(keys)]);
}
