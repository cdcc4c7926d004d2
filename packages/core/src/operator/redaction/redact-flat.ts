import { REDACTED } from './redact-json.js';

/** Negative indexes encode `undefined`, NaN and similar values. */
const INDEX_MIN = -7;

/**
 * Redacts the output of `richCodec`, which is a flat array in which objects refer to their values by index:
 * `[{"password":1},"hunter2"]`. Ordinary JSON redaction would hide the index and show the secret. The format is
 * detected from the text, because the dashboard may not know the application's codecs.
 * @param isSecret is also called with '', which stands for the root value
 * @returns the array with all values under secret keys replaced, or `text` if there are none or it has another format
 */
export function redactFlat(text: string, isSecret: (name: string, isNumber: boolean) => boolean): string {
  const values = flatValues(text);
  if (values === undefined) return text;
  const hidden = new Set<unknown>(isSecret('', false) ? [0] : []);
  for (const value of values) {
    for (const [name, index] of namedIndexes(value, values)) {
      if (isSecret(name, typeof valueAt(values, index) === 'number')) hidden.add(index);
    }
  }
  if (hidden.size === 0) return text;
  // Iterating a Set also visits items added meanwhile, each only once, so cyclic values are safe.
  for (const index of hidden) {
    const value = valueAt(values, index);
    if (isContainer(value)) for (const part of Object.values(value)) hidden.add(part);
  }
  return JSON.stringify(values.map((value, index) => (hidden.has(index) ? REDACTED : value)));
}

/** @param mask is accepted in place of an index, for text that is already redacted */
export function flatValues(text: string, mask?: string): readonly unknown[] | undefined {
  if (!text.startsWith('[{') && !text.startsWith('[[')) return undefined;
  let values: unknown[];
  try {
    values = JSON.parse(text);
  } catch {
    return undefined;
  }
  const isIndex = (part: unknown) =>
    part === mask || (Number.isInteger(part) && Number(part) >= INDEX_MIN && Number(part) < values.length);
  const isFlat = (value: object) =>
    Array.isArray(value) ? !value.some(isContainer) : Object.values(value).every(isIndex);
  return values.filter(isContainer).every(isFlat) ? values : undefined;
}

/**
 * Yields the keys and value indexes of an object, a null-prototype object (`["null", key, index, …]`) or a Map
 * (`["Map", keyIndex, index, …]`).
 */
function* namedIndexes(value: unknown, values: readonly unknown[]): Iterable<[name: string, index: unknown]> {
  if (!isContainer(value)) return;
  if (!Array.isArray(value)) return yield* Object.entries(value);
  if (value[0] !== 'null' && value[0] !== 'Map') return;
  for (let at = 1; at < value.length; at += 2) {
    const name: unknown = value[0] === 'Map' ? valueAt(values, value[at]) : value[at];
    if (typeof name === 'string') yield [name, value[at + 1]];
  }
}

export function valueAt(values: readonly unknown[], index: unknown): unknown {
  return typeof index === 'number' ? values[index] : undefined;
}

export function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
