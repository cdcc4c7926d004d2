import { StoreFailedError } from '@holdfast/contract';
import { joined, type SqlText, type SqlValue, sizeOf, sql, SqlText as Text } from './sql-text.js';
import {
  execute,
  insert,
  LAST_INSERTED,
  ROLLED_BACK,
  type StatementContext,
  unlessRolledBack,
} from './statement-context.js';

/** The limits of one INSERT. They stay far below `max_allowed_packet`, even if every byte is escaped. */
const ROWS_MAX = 500;
const BYTES_MAX = 1024 * 1024;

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

/** The auto-increment key of each table whose numbers are read. All of these tables have a `name`. */
const NUMBER_COLUMNS = { 'hf.job': 'number', 'hf.ended': 'end_number', 'hf.lease': 'token', 'hf.queue': 'id' } as const;
type NumberedTable = keyof typeof NUMBER_COLUMNS;

interface Numbering {
  /** The number of the first row. */
  readonly number: number;
  readonly increment: number;
}

/**
 * Like `insertRows`, for a table with an auto-increment key.
 * @returns the generated numbers
 */
export async function insertNumbered(
  db: StatementContext,
  table: NumberedTable,
  rows: readonly NewRow[],
): Promise<number[]> {
  if (db.defer !== undefined) return insertTogether(db, table, rows);
  const numbers: number[] = [];
  for (const slice of slicesOf(rows)) {
    // An insert with a known row count gets evenly spaced numbers in every `innodb_autoinc_lock_mode`. The manual only
    // promises this for values without subqueries, so test/transactions/early-rollback.test.ts verifies it.
    const { number, increment } = await (db.lacksInsertIds ? insertAndFind : insertSlice)(db, table, slice);
    numbers.push(...slice.map((_, index) => number + index * increment));
  }
  return numbers;
}

async function insertSlice(db: StatementContext, table: NumberedTable, rows: readonly NewRow[]): Promise<Numbering> {
  const { inserted } = await insert(db, insertion(db, table, rows, ''));
  if (inserted !== undefined && rows.length === 1) return { number: inserted, increment: 1 };
  const [first] = await db.rows<Numbering>(
    sql`select ${inserted ?? LAST_INSERTED} as number, @@auto_increment_increment as increment`,
  );
  return first!;
}

/** Gives the first row a random name until its number is known, so that no other row can be mistaken for it. */
async function insertAndFind(db: StatementContext, table: NumberedTable, rows: readonly NewRow[]): Promise<Numbering> {
  const name = Buffer.from(db.random.bytes(16)).toString('hex');
  await db.rows(insertion(db, table, rows.with(0, { ...rows[0], name }), ''));
  const key = new Text(NUMBER_COLUMNS[table]);
  const target = new Text(`${table} force index (primary)`);
  const find = async (rest: SqlText) => {
    const columns = sql`${key} as number, @@auto_increment_increment as increment`;
    return (await db.rows<Numbering>(sql`select ${columns} from ${target} where name = ${name} ${rest}`))[0];
  };
  // The search passes only newer rows. It comes second, because it locks the end of the table under SERIALIZABLE.
  const first = (await find(sql`and ${key} = ${LAST_INSERTED}`)) ?? (await find(sql`order by ${key} desc limit 1`));
  if (first === undefined) throw new StoreFailedError('rejected', ROLLED_BACK);
  await db.rows(sql`update ${target} set name = ${rows[0]!.name!} where ${key} = ${first.number}`);
  return first;
}

/** Like `insertNumbered`, as the last query of a statement. */
export function insertLast(db: StatementContext, table: NumberedTable, rows: readonly NewRow[]): Promise<number[]> {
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
