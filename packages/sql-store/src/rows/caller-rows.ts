import { StoreFailedError } from '@holdfast/contract';
import { bytesAsText, memoizeRecent, readSqlRows } from '@holdfast/contract/internal';
import { reasonOf } from '../connection/call-failure.js';

/**
 * Reads the result of a query in an application's transaction, whatever the settings of its library. The query must
 * name each of its columns, so it cannot select `*`. A column's name determines its type: see `decode`.
 * @param readText converts stored text
 * @throws StoreFailedError if a column is missing or has an unreadable value
 */
export function callerRows<Row>(query: string, result: unknown, readText = (text: string) => text): Row[] {
  try {
    return readSqlRows(result, columnsOf(query), (value, column) => decode(value, column, readText));
  } catch (cause) {
    throw new StoreFailedError('unknown', `${reasonOf(cause)} Roll back this transaction.`, { cause });
  }
}

/** The last word of each item in the outermost `returning` or `select` list. */
const columnsOf = memoizeRecent((query): readonly string[] => {
  let outermost = '';
  let depth = 0;
  // The first query of a union may be in parentheses.
  for (const [token] of query.replace(/^\s*\(/, '').matchAll(/'[^']*'|[()]|[^'()]+/g)) {
    if (token === '(') depth++;
    else if (token === ')') depth--;
    else if (depth === 0 && !token.startsWith("'")) outermost += token;
  }
  const list = /\breturning\b(.*)/s.exec(outermost) ?? /\bselect\b(.*?)(?:\bfrom\b|\bwhere\b|$)/s.exec(outermost);
  return list?.[1]?.split(',').map((item) => item.match(/\w+|\*/g)?.at(-1) ?? item) ?? [];
});

/** The integer columns, besides those that end in `_ms`. */
const INTEGERS: ReadonlySet<string> = new Set([
  'attempts',
  'changed_in',
  'cost',
  'end_number',
  'group_position',
  'incarnation',
  'increment',
  'jobs',
  'keyed',
  'number',
  'ord',
  'priority',
  'queue_id',
  'queues_found',
  'recorded',
  'size',
  'slot',
  'token',
  'total',
  'value_size',
]);

function decode(given: unknown, column: string, readText: (text: string) => string): unknown {
  if (column.endsWith('_bytes')) {
    if (typeof given === 'string') return given.startsWith('\\x') ? Buffer.from(given.slice(2), 'hex') : undefined;
    return ArrayBuffer.isView(given) ? Buffer.from(given.buffer, given.byteOffset, given.byteLength) : undefined;
  }
  const value = bytesAsText(given);
  if (INTEGERS.has(column) || column.endsWith('_ms')) return integerOf(value);
  if (column.startsWith('is_') || column.startsWith('has_')) {
    const flag = integerOf(value);
    return flag === undefined ? undefined : flag !== 0;
  }
  if (typeof value === 'string') return readText(value);
  // Some ids are integers and others are text, so all are read as text.
  return column === 'id' ? integerOf(value)?.toString() : undefined;
}

/** Accepts strings, bigints and decimal objects. A boolean is 0 or 1, also in PostgreSQL's text form. */
function integerOf(value: unknown): number | undefined {
  const number = Number(value === 't' || value === 'f' ? value === 't' : value);
  return Number.isInteger(number) ? number : undefined;
}
