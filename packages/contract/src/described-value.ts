const SHOWN_MAX = 80;
const ITEMS_MAX = 5;
/** Matches up to the last "@", because people forget to escape the special characters of a password. */
const URL_CREDENTIALS = /:\/\/.*@/s;
const PASSWORD_PARAMETER = /(password|pwd)\s*=.*/is;
const SEARCHED_MAX = 10_000;

class Description {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/** Stands in for a received value that is better described than shown, such as "300 bytes". */
export function inWords(text: string): unknown {
  return new Description(text);
}

/** Stands in for a received value that may be a secret or a payload. */
export function typeOnly(value: unknown): unknown {
  if (value === undefined || value === null || value === '') return value;
  if (Array.isArray(value)) return inWords('an array');
  return inWords(typeof value === 'object' ? 'an object' : `a ${typeof value}`);
}

/** Shows a name or an id in double quotes, and any other value as `receivedValue` does. Never throws. */
export function describedValue(value: unknown): string {
  return typeof value === 'string' ? JSON.stringify(shortened(value)) : receivedValue(value);
}

/** Shows a whole text in double quotes, with JSON escapes for the characters that a reader cannot see. */
export function escapedText(text: string, hidden = /(?! )[\p{C}\p{Z}]/gu): string {
  const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(text).replaceAll(hidden, (character) => character.split('').map(escapeUnit).join(''));
}

/** Shows an invalid value briefly, without an object's values or a connection string's password. Never throws. */
export function receivedValue(value: unknown): string {
  try {
    return typeof value === 'object' && value !== null ? describedObject(value) : literal(value);
  } catch {
    return 'an unprintable value';
  }
}

/** Shows an object's key as part of a path, in quotes unless it is a plain word. */
export function describedKey(key: string): string {
  return key.length <= SHOWN_MAX && /^[\w$-]+$/.test(key) ? key : literal(key);
}

function describedObject(value: object): string {
  if (value instanceof Description) return value.text;
  if (Array.isArray(value)) return `[${listed(value, literal)}]`;
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? 'an invalid Date' : 'a Date';
  const className: string = Object.getPrototypeOf(value)?.constructor?.name || 'Object';
  if (className !== 'Object') return shortened(`an instance of ${className}`);
  const keys = Object.keys(value);
  if (keys.length === 0) return 'an empty object';
  return `an object with the ${keys.length === 1 ? 'key' : 'keys'} ${listed(keys, describedKey)}`;
}

function listed<Item>(items: readonly Item[], show: (item: Item) => string): string {
  const shown = Array.from(items.slice(0, ITEMS_MAX), show).join(', ');
  return items.length > ITEMS_MAX ? `${shown}, … ${items.length - ITEMS_MAX} more` : shown;
}

function literal(value: unknown): string {
  if (typeof value === 'string') return singleQuoted(shortened(withoutPassword(value)));
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? '[…]' : '{…}';
  // String() would print a function's source code.
  if (typeof value === 'function') return 'a function';
  return shortened(typeof value === 'bigint' ? `${value}n` : String(value));
}

function withoutPassword(text: string): string {
  return text.slice(0, SEARCHED_MAX).replace(URL_CREDENTIALS, '://***@').replace(PASSWORD_PARAMETER, '$1=***');
}

function singleQuoted(text: string): string {
  const escaped = JSON.stringify(text).slice(1, -1);
  return `'${escaped.replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

function shortened(text: string): string {
  return text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text;
}
