import { receivedValue, typeOnly } from '../described-value.js';

const ADVICE = 'Use a connection without the plugin, hook or type parser that changes results.';

/**
 * Reads the result of a query that ran through the application's database library. Depending on its settings, a row is
 * an array or an object, which may be nested by table and have names in another case, such as `queueId` for `queue_id`.
 * @param columns the query's columns, in order
 * @param decode converts a value that is not null, or returns `undefined` if it has an unexpected type
 * @throws TypeError unless every row has a readable value for every column
 */
export function readSqlRows<Row>(
  result: unknown,
  columns: readonly string[],
  decode: (value: unknown, column: string) => unknown,
): Row[] {
  if (!Array.isArray(result)) throw unreadable(`${receivedValue(typeOnly(result))} instead of an array of rows`);
  return result.map((given: unknown) => {
    const values = valuesOf(Object(given), columns);
    const row: Record<string, unknown> = {};
    for (const [index, column] of columns.entries()) {
      const value = values[index] ?? null;
      row[column] = value === null ? null : decode(value, column);
      if (row[column] === undefined) throw unreadable(`${receivedValue(typeOnly(value))} for the column ${column}`);
    }
    return row as Row;
  });
}

/** A driver that converts no types returns text as bytes. */
export function bytesAsText(value: unknown): unknown {
  return ArrayBuffer.isView(value) ? Buffer.from(value.buffer, value.byteOffset, value.byteLength).toString() : value;
}

function valuesOf(row: Record<string, unknown>, columns: readonly string[]): readonly unknown[] {
  if (Array.isArray(row) && row.length === columns.length) return row;
  if (columns.every((column) => column in row)) return columns.map((column) => row[column]);
  const parts = Object.values(row);
  const entries = parts.every(isTable) ? parts.flatMap((table) => Object.entries(table)) : Object.entries(row);
  const values = new Map(entries.map(([name, value]) => [comparable(name), value]));
  return columns.map((column) => {
    const name = comparable(column);
    if (values.has(name)) return values.get(name);
    throw unreadable(`a row without the column ${column} (it has ${receivedValue(Object.keys(row))})`);
  });
}

function isTable(part: unknown): part is object {
  return typeof part === 'object' && part !== null && !ArrayBuffer.isView(part);
}

function comparable(name: string): string {
  return name.replace(/[_-]/g, '').toLowerCase();
}

function unreadable(what: string): TypeError {
  return new TypeError(`The database library returned ${what}. ${ADVICE}`);
}
