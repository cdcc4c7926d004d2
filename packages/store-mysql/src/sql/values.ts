import type { MysqlField } from '../connection/pool.js';
import type { SqlText, SqlValue } from './sql-text.js';

/** Converts values for the driver. Booleans become 0 or 1. */
export function boundValues({ values }: SqlText): (string | number | Buffer | null)[] {
  return values.map(boundValue);
}

function boundValue(value: SqlValue): string | number | Buffer | null {
  if (typeof value === 'boolean') return value ? 1 : 0;
  return value instanceof Uint8Array ? Buffer.from(value.buffer, value.byteOffset, value.byteLength) : value;
}

const NUMBER_TYPES: ReadonlySet<string> = new Set([
  'TINY',
  'SHORT',
  'LONG',
  'INT24',
  'LONGLONG',
  'DECIMAL',
  'NEWDECIMAL',
]);

/** A `typeCast` for a provided pool, which may be configured to return integers as strings or booleans. */
export function castNumbers(field: MysqlField, next: () => unknown): unknown {
  if (!NUMBER_TYPES.has(field.type)) return next();
  const text = field.string();
  return text === null ? null : Number(text);
}

/** The integer columns that are read in an application's transaction, besides those ending in `_ms`. */
const NUMBERS: ReadonlySet<string> = new Set([
  'attempts',
  'changed_in',
  'cost',
  'extensions',
  'group_position',
  'increment',
  'is_new_incarnation',
  'keyed',
  'number',
  'ord',
  'priority',
  'queue_id',
  'queues_found',
  'size',
  'slot',
  'token',
  'value_size',
]);

/** Like `castNumbers`, for rows that the application's library has already converted. */
export function plainRow(row: object): object {
  return Object.fromEntries(
    Object.entries(row).map(([column, value]) => {
      // Prisma returns binary columns as plain byte arrays.
      if (value instanceof Uint8Array) return [column, Buffer.from(value)];
      const isNumber = (NUMBERS.has(column) || column.endsWith('_ms')) && value !== null;
      return [column, isNumber ? Number(value) : value];
    }),
  );
}
