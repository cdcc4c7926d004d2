import type { MysqlField } from '../connection/pool.js';
import { SqlText, type SqlValue } from './sql-text.js';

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

/** Binds strings as bytes, which the driver writes as hexadecimal literals. Those mean the same in every `sql_mode`. */
export function withHexStrings({ text, values }: SqlText): SqlText {
  let index = 0;
  return new SqlText(
    text.replaceAll('?', () => (typeof values[index++] === 'string' ? '_utf8mb4 ?' : '?')),
    values.map((value) => (typeof value === 'string' ? Buffer.from(value) : value)),
  );
}
