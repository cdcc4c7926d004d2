import { InvalidArgumentError } from '@holdfast/contract';

/** Names that are safe to quote. Each part has at most 63 characters, which both PostgreSQL and MySQL allow. */
const TABLE = /^[A-Za-z_][A-Za-z0-9_]{0,62}(\.[A-Za-z_][A-Za-z0-9_]{0,62})?$/;

/**
 * Validates and quotes a table name, so that reserved words and upper case work. It is the only input that is
 * interpolated into SQL; all values are bound.
 * @throws InvalidArgumentError
 */
export function quotedTable(table: string, quote: '"' | '`'): string {
  if (typeof table !== 'string' || !TABLE.test(table)) {
    const allowed = 'a name of letters, digits and underscores, such as outbox or sales.outbox';
    throw new InvalidArgumentError('table', table, allowed);
  }
  return table
    .split('.')
    .map((part) => `${quote}${part}${quote}`)
    .join('.');
}
