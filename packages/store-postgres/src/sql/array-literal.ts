import { escapeText } from './stored-text.js';

const ESCAPED = /["\\]/g;
const NEEDS_ESCAPE = /["\\]/;

/**
 * Formats values as an array literal. The driver's own formatting would dominate the cost of a large enqueue. An array
 * of only nulls is sent empty, because `unnest` pads shorter arrays with nulls.
 */
export function arrayLiteral(values: readonly unknown[]): string {
  if (values.every((value) => value === null)) return '{}';
  if (values.every((value) => typeof value === 'number')) return `{${values.join(',')}}`;
  return `{${values.map(elementOf).join(',')}}`;
}

function elementOf(value: unknown): string {
  if (value === null || value === undefined) return 'NULL';
  if (typeof value === 'string') return textElementOf(escapeText(value));
  if (value instanceof Uint8Array) return `"\\\\x${Buffer.from(value).toString('hex')}"`;
  return String(value);
}

function textElementOf(text: string): string {
  return `"${NEEDS_ESCAPE.test(text) ? text.replace(ESCAPED, '\\$&') : text}"`;
}
