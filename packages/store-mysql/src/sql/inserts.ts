import { StoreFailedError } from '@holdfast/contract';
import { joined, type SqlText, type SqlValue, sizeOf, sql, SqlText as Text } from './sql-text.js';
import { execute, insert, LAST_INSERTED, type StatementContext, unlessRolledBack } from './statement-context.js';

/** The limits of one INSERT. They stay far below `max_allowed_packet`, even if every byte is escaped. */
const ROWS_MAX = 500;
const BYTES_MAX = 1024 * 1024;
const INTERLEAVED_INSERT =
  'Another insert ran in the transaction between the statements of this call. Roll back, and await each operation before starting the next.';

export type NewRow = Readonly<Record<string, SqlValue | SqlText>>;

/**
 * Inserts rows in order. All rows must have the columns of the first, and at least one value that is not null.
 * @param suffix a clause to append, such as `on duplicate key update`
 */
export async function insertRows(
  db: StatementContext,
  table: string,
  rows: readonly NewRow[],
  suffix = '',
): Promise<void> {
  for (const slice of slicesOf(rows)) await execute(db, insertion(db, table, slice, suffix));
}

/**
 * Like `insertRows`, for a table with an auto-increment key.
 * @param isOwn a condition that `LAST_INSERTED` is one of these rows, checked if the application's library reports no
 *   `insertId`
 * @returns the generated numbers
 */
export async function insertNumbered(
  db: StatementContext,
  table: string,
  rows: readonly NewRow[],
  isOwn = sql`true`,
): Promise<number[]> {
  if (db.defer !== undefined) return insertTogether(db, table, rows);
  const numbers: number[] = [];
  for (const slice of slicesOf(rows)) {
    const { inserted } = await insert(db, insertion(db, table, slice, ''));
    if (inserted !== undefined && slice.length === 1) {
      numbers.push(inserted);
      continue;
    }
    const check = inserted === undefined && db.latest !== undefined ? sql` from dual where ${isOwn}` : sql``;
    // An insert with a known row count gets evenly spaced numbers in every `innodb_autoinc_lock_mode`. The manual only
    // promises this for values without subqueries, so test/transactions/early-rollback.test.ts verifies it.
    const [first] = await db.rows<{ number: number; increment: number }>(
      sql`select ${inserted ?? LAST_INSERTED} as number, @@auto_increment_increment as increment${check}`,
    );
    if (first === undefined) throw new StoreFailedError('rejected', INTERLEAVED_INSERT);
    numbers.push(...slice.map((_, index) => first.number + index * first.increment));
  }
  return numbers;
}

/** Like `insertNumbered`, as the last query of a statement. */
export function insertLast(db: StatementContext, table: string, rows: readonly NewRow[]): Promise<number[]> {
  return db.commit === undefined ? insertNumbered(db, table, rows) : insertTogether(db, table, rows, db.commit);
}

/** The store's own connections report every `insertId`, so no statement has to wait for another's result. */
async function insertTogether(db: StatementContext, table: string, rows: readonly NewRow[], commit?: () => void) {
  const slices = [...slicesOf(rows)];
  const results = Promise.all([
    rows.length > 1
      ? db.rows<{ increment: number }>(sql`select @@auto_increment_increment as increment`)
      : [{ increment: 1 }],
    ...slices.map((slice) => insert(db, insertion(db, table, slice, ''))),
  ]);
  commit?.();
  const [[server], ...firsts] = await results;
  return slices.flatMap((slice, at) => slice.map((_, index) => firsts[at]!.inserted! + index * server!.increment));
}

/** An upsert clause for `insertRows`. It uses `values()` because MariaDB does not support row aliases. */
export function updating(columns: readonly string[]): string {
  return ` on duplicate key update ${columns.map((column) => `${column} = values(${column})`).join(', ')}`;
}

/**
 * Omits the columns that are null in every row. Most optional columns are, and each value has to be sent and parsed.
 */
function insertion(db: StatementContext, table: string, rows: readonly NewRow[], suffix: string): SqlText {
  const columns = Object.keys(rows[0] ?? {}).filter((column) => rows.some((row) => (row[column] ?? null) !== null));
  const tuples = rows.map((row, index) => {
    const values = columns.map((column) => row[column] ?? null);
    if (index === 0) values[0] = unlessRolledBack(db, values[0] ?? null);
    return joined(values, ', ');
  });
  const target = new Text(`${table} (${columns.join(', ')})`);
  return sql`insert into ${target} values (${joined(tuples, '), (')})${new Text(suffix)}`;
}

function* slicesOf(rows: readonly NewRow[]): Generator<NewRow[]> {
  let slice: NewRow[] = [];
  let bytes = 0;
  for (const row of rows) {
    const rowBytes = Object.values(row).reduce<number>((sum, value) => sum + sizeOf(value), 0);
    if (slice.length === ROWS_MAX || (slice.length > 0 && bytes + rowBytes > BYTES_MAX)) {
      yield slice;
      slice = [];
      bytes = 0;
    }
    slice.push(row);
    bytes += rowBytes;
  }
  if (slice.length > 0) yield slice;
}
