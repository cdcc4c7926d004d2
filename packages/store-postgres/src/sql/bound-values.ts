import pg from 'pg';
import { arrayLiteral } from './array-literal.js';
import { escapeText, unescapeText } from './stored-text.js';

/** Encodes strings and arrays as statement parameters. */
export function boundValues(values: readonly unknown[]): unknown[] {
  return values.map((value) => {
    if (typeof value === 'string') return escapeText(value);
    return Array.isArray(value) ? arrayLiteral(value) : value;
  });
}

type Parser = (value: string) => unknown;

/** Every int8 that the store uses is a safe JavaScript integer. */
const INT8 = 20;
const TEXT = 25;
const JSON_OF = 114;

/** Visiting every value makes parsing several times slower. */
const unescapePart = (_: string, part: unknown) => (typeof part === 'string' ? unescapeText(part) : part);

const parsers = new Map<number, Parser>([
  [INT8, Number],
  [TEXT, unescapeText],
  [JSON_OF, (value) => JSON.parse(value, value.includes('\\u0001') ? unescapePart : undefined)],
]);

/** Type parsers that return int8 as numbers and unescape strings. */
export const types = {
  getTypeParser: (oid: number, format?: 'text' | 'binary'): Parser =>
    parsers.get(oid) ?? pg.types.getTypeParser(oid, format),
};
