import { REDACTED } from './redact-json.js';

/** Places below zero stand for `undefined`, NaN and the like. */
const INDEX_MIN = -7;

/**
 * `richCodec` writes a value as one flat list, in which an object holds only the places of its parts: `[{"password":1},"hunter2"]`. To hide what stands
 * under a key would hide the place and show the secret. The form is recognised by itself, because a dashboard need not know the codecs of an application.
 * @param isSecret is asked for '' too, which stands for the whole value
 * @returns the list without the values that such a name leads to; `text` itself where there are none, or it is no such list
 */
export function redactFlat(text: string, isSecret: (name: string) => boolean): string {
  const values = flatValues(text);
  if (values === undefined) return text;
  const hidden = new Set<unknown>(isSecret('') ? [0] : []);
  for (const value of values) {
    for (const [name, place] of namedIndexes(value, values)) if (isSecret(name)) hidden.add(place);
  }
  if (hidden.size === 0) return text;
  // A Set also hands out what is added meanwhile, and each place once, however values contain each other.
  for (const place of hidden) {
    const value = valueAt(values, place);
    if (isContainer(value)) for (const part of Object.values(value)) hidden.add(part);
  }
  return JSON.stringify(values.map((value, place) => (hidden.has(place) ? REDACTED : value)));
}

function flatValues(text: string): readonly unknown[] | undefined {
  if (!text.startsWith('[{') && !text.startsWith('[[')) return undefined;
  let values: unknown[];
  try {
    values = JSON.parse(text);
  } catch {
    return undefined;
  }
  const isPlace = (part: unknown) =>
    Number.isInteger(part) && Number(part) >= INDEX_MIN && Number(part) < values.length;
  const isFlat = (value: object) =>
    Array.isArray(value) ? !value.some(isContainer) : Object.values(value).every(isPlace);
  return values.filter(isContainer).every(isFlat) ? values : undefined;
}

/** Of an object, of one without a prototype (`["null", name, place, …]`), and of a Map (`["Map", place of the key, place, …]`). */
function* namedIndexes(value: unknown, values: readonly unknown[]): Iterable<[name: string, place: unknown]> {
  if (!isContainer(value)) return;
  if (!Array.isArray(value)) return yield* Object.entries(value);
  if (value[0] !== 'null' && value[0] !== 'Map') return;
  for (let at = 1; at < value.length; at += 2) {
    const name: unknown = value[0] === 'Map' ? valueAt(values, value[at]) : value[at];
    if (typeof name === 'string') yield [name, value[at + 1]];
  }
}

function valueAt(values: readonly unknown[], place: unknown): unknown {
  return typeof place === 'number' ? values[place] : undefined;
}

function isContainer(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
