import { atMost, SqlText, type SqlValue, sql } from './sql-text.js';
import type { StatementContext } from './statement-context.js';

/** Reading this many rows of an index costs about as much as a round trip. */
const PAGE_ROWS = 200;
/** A loose index scan, which reads one row for each key. The second form is that of MySQL's newer JSON format. */
const LOOSE_SCAN = /"using_index_for_group_by": true|"group_index_skip_scan"/;

type Key<Column extends string> = Readonly<Record<Column, SqlValue>>;

/**
 * Returns up to `most` distinct values of an index's first columns, without reading all the rows that share one.
 *
 * A `group by` does that only if the average key has many rows, and no hint can force it. Otherwise it reads every row,
 * however many a single key has. The index is then read in pages, each starting after the last key found.
 * @param source the `from` and `where` clauses, which must exclude nulls in the columns
 */
export async function distinctKeys<Row extends Key<keyof Row & string>>(
  db: Pick<StatementContext, 'rows'>,
  columns: readonly (keyof Row & string)[],
  source: SqlText,
  most: number,
): Promise<readonly Row[]> {
  const list = new SqlText(columns.join(', '));
  const grouped = sql`select ${list} ${source} group by ${list} ${atMost(most)}`;
  // MySQL's hypergraph optimizer rejects the traditional format.
  const [plan] = await db.rows<{ EXPLAIN: string }>(sql`explain format = json ${grouped}`);
  if (LOOSE_SCAN.test(plan?.EXPLAIN ?? '')) return db.rows<Row>(grouped);

  const keys: Row[] = [];
  while (keys.length < most) {
    const last = keys.at(-1);
    // Pages grow with the number of keys found, so that many small keys take few round trips.
    const size = Math.max(PAGE_ROWS, Math.min(4 * keys.length, most - keys.length));
    const page = await db.rows<Row>(sql`
      select ${list} ${source} and ${last === undefined ? true : isAfter(columns, last)} order by ${list} ${atMost(size)}`);
    for (const row of page) {
      if (columns.some((column) => row[column] !== keys.at(-1)?.[column])) keys.push(row);
    }
    if (page.length < size) break;
  }
  return keys.slice(0, most);
}

/** Neither server uses a comparison of rows, such as `(a, b) > (1, 2)`, to seek in an index. */
function isAfter<Column extends string>([column, ...rest]: readonly Column[], key: Key<Column>): SqlText {
  if (column === undefined) return sql`false`;
  const name = new SqlText(column);
  return sql`(${name} > ${key[column]} or (${name} = ${key[column]} and ${isAfter(rest, key)}))`;
}
