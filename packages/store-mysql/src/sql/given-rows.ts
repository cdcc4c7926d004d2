import { SqlText, sql } from './sql-text.js';

/**
 * Text in the collation of the tables. With another, early MySQL 8.0 rejects comparisons, and MariaDB sorts rows that
 * an index has in order. Each server skips the other's comment.
 */
export const TEXT =
  'varchar(400) character set utf8mb4 /*!80017 collate utf8mb4_0900_bin */ /*M! collate utf8mb4_nopad_bin */';

/**
 * Makes rows into the table `g`, whose column `ord` is their 1-based position. MySQL rejects it in a locking read, and
 * in an `update` on a connection without a default database.
 * @param columns the type of each column
 */
export function givenRows(rows: readonly object[], columns: Readonly<Record<string, string>>): SqlText {
  const paths = Object.entries(columns).map(([name, type]) => `${name} ${type} path '$.${name}'`);
  return sql`json_table(${JSON.stringify(rows)}, '$[*]' columns (ord for ordinality, ${new SqlText(paths.join(', '))})) g`;
}
