import { flatValues, isContainer, valueAt } from './redact-flat.js';
import { REDACTED } from './redact-json.js';

/** Nested Maps can share one long key, so a path could be far longer than the payload. */
const PATH_LENGTH_MAX = 200;
const HOLE = -2;
const SPARSE_ARRAY = -7;
/** What can stand in place of an index. */
const CONSTANTS = new Map<unknown, string>([
  [-1, 'undefined'],
  [-3, 'NaN'],
  [-4, 'Infinity'],
  [-5, '-Infinity'],
  [-6, '-0'],
  [REDACTED, REDACTED],
]);
const TEXT_TYPE = /^(Date|BigInt|URL|URLSearchParams|Temporal\.\w+)$/;
const WRAPPER_TYPE = /^(Object|DataView|\w+Array)$/;

type Part = [name: string, index: unknown];

/**
 * Lists the values of `richCodec` output. It takes the redacted text, which the codec cannot decode, so it cannot
 * reveal a hidden value. Each object is expanded once, because references can form cycles or multiply exponentially.
 * @returns `undefined` if the text is more likely to be ordinary JSON
 */
export function flatScalars(redacted: string): [path: string, text: string][] | undefined {
  const values = flatValues(redacted, REDACTED);
  if (values === undefined) return undefined;
  const contents = values.map((value) => contentOf(value, values));
  const scalars: [string, string][] = [];
  const seen = new Set<unknown>();
  const pending: Part[] = [['', 0]];
  while (pending.length > 0) {
    const [path, index] = pending.pop()!;
    const content = CONSTANTS.get(index) ?? (typeof index === 'number' ? contents[index] : undefined);
    if (content === undefined) return undefined;
    if (typeof content === 'string') scalars.push([path, content]);
    else if (seen.has(index)) scalars.push([path, '[repeated]']);
    else for (const [name, part] of content.reverse()) pending.push([joined(path, name), part]);
    seen.add(index);
  }
  return isCodecOutput(values, contents, seen) ? scalars : undefined;
}

/** Tells the codec's output from a JSON array with small integers, such as `[{"count":1},{"count":0}]`. */
function isCodecOutput(values: readonly unknown[], contents: readonly (string | Part[])[], seen: Set<unknown>) {
  const mapKeys = new Set(values.flatMap((value) => (Array.isArray(value) && value[0] === 'Map' ? value : [])));
  const isLeaf = (content: string | Part[]) =>
    typeof content === 'string' || (values.length > 1 && content.every(([, index]) => CONSTANTS.has(index)));
  return contents.some(isLeaf) && values.every((value, at) => seen.has(at) || mapKeys.has(at) || value === REDACTED);
}

/** The text of an entry, or the parts that it refers to. */
function contentOf(value: unknown, values: readonly unknown[]): string | Part[] {
  if (!isContainer(value)) return String(value);
  if (!Array.isArray(value)) return Object.entries(value);
  const [type, ...rest] = value;
  if (TEXT_TYPE.test(type) && rest.length === 1) return String(rest[0]);
  if (WRAPPER_TYPE.test(type)) return [['', rest[0]]];
  switch (type) {
    case 'RegExp':
      return `/${rest[0]}/${rest[1] ?? ''}`;
    case 'ArrayBuffer':
      return '[binary]';
    case 'Set':
      return Object.entries(rest);
    case 'null':
      return pairsOf(rest);
    case SPARSE_ARRAY:
      return pairsOf(rest.slice(1));
    case 'Map':
      return pairsOf(rest).flatMap(([keyIndex, index], at): Part[] => {
        const key = CONSTANTS.get(Number(keyIndex)) ?? valueAt(values, Number(keyIndex));
        return pairsOf(isContainer(key) ? [`${at}.key`, Number(keyIndex), `${at}.value`, index] : [key, index]);
      });
    default:
      return Object.entries(value).filter(([, index]) => index !== HOLE);
  }
}

function pairsOf(items: readonly unknown[]): Part[] {
  return items.flatMap((name, at): Part[] => (at % 2 === 0 ? [[String(name), items[at + 1]]] : []));
}

function joined(path: string, name: string): string {
  return (path && name ? `${path}.${name}` : path + name).slice(0, PATH_LENGTH_MAX);
}
