import { invalidArgument, type Subject } from '@holdfast/contract/internal';

/** The part of a job that contains a value. Progress counts as a payload, and the value of a step as a result. */
export type JobPart = 'payload' | 'result' | 'headers';

/** The keys that lead to a hidden value. */
type Pattern = readonly string[];

const ANY_KEY = '*';
const ANY_DEPTH = '**';
export const ARRAY_INDEX = /^\d+$/;

/** One step of a path: `.key`, `..key`, `[key]` or `["key"]`. Other punctuation is from a syntax that we lack. */
const STEP =
  /(?<dots>\.\.?)(?<name>\*\*?|[^.[\]{}*,?|\\]+)|\.?\[(?:"(?<double>[^"]*)"|'(?<single>[^']*)'|(?<bare>\*|\w[\w-]*|))\]/gy;
const ROOT = /^\$(?=[.[])/;
/** Paths apply to every part of a job, but filters and loggers write those of the payload with one of these prefixes. */
const PAYLOAD_PREFIXES = [['payload'], ['job', 'payload'], ['job', 'data']];

/**
 * The values that `redactPaths` hides in one part of a job. A path can have several readings, because `payload`, `$`
 * and `a[0]` are valid keys too, and every reading is hidden.
 */
export class RedactPaths {
  readonly #patterns: readonly Pattern[];
  /** The last literal key of each pattern, or '' for a pattern that has none. */
  readonly lastNames: ReadonlySet<string>;

  constructor(paths: readonly string[], part: JobPart) {
    const readings = paths.flatMap((path) => [path.split('.'), ...withoutPrefixes(parsePath(path), part)]);
    this.#patterns = [...new Map(readings.map((keys) => [JSON.stringify(keys), keys])).values()];
    this.lastNames = new Set(this.#patterns.map((keys) => keys.findLast(isName) ?? ''));
  }

  has(path: readonly string[]): boolean {
    return this.#patterns.some((pattern) => matches(pattern, path, pattern.length - 1, path.length - 1));
  }
}

/** An empty entry is harmless, and comes from splitting an empty variable. */
export function isBlank(path: string): boolean {
  return path.trim() === '';
}

/** @throws InvalidArgumentError for an entry that is not a path, because it would hide nothing */
export function checkRedactPaths(option: Subject, paths: readonly string[] = []): void {
  const invalid = paths.find((path) => !isBlank(path) && parsePath(path) === undefined);
  if (invalid === undefined) return;
  throw invalidArgument(
    option,
    `contains ${JSON.stringify(invalid)}, which is not a valid path`,
    'Write one path for each field, such as user.email or lines[*].card. ' +
      'Quote a key that has punctuation, as in user["a,b"].',
  );
}

/** Reads the notations of pino, lodash, jq and JSONPath. Returns `undefined` for anything else. */
function parsePath(path: string): Pattern | undefined {
  const text = path.trim().replace(ROOT, '');
  // A JSON Pointer or the root alone would pass as one key.
  if (text.startsWith('/') || text === '$') return undefined;
  const steps = /^[.[]/.test(text) ? text : `.${text}`;
  const found = [...steps.matchAll(STEP)];
  if (found.map(([step]) => step).join('') !== steps) return undefined;
  return found.flatMap(({ groups: { dots, name, double, single, bare } = {} }) => {
    const key = name ?? double ?? single ?? (bare || ANY_KEY);
    return dots === '..' ? [ANY_DEPTH, key] : [key];
  });
}

function withoutPrefixes(keys: Pattern | undefined, part: JobPart): Pattern[] {
  if (keys === undefined) return [];
  const prefixes = [[], [part], ...PAYLOAD_PREFIXES];
  return prefixes
    .filter((prefix) => prefix.length < keys.length && prefix.every((key, index) => key === keys[index]))
    .map((prefix) => keys.slice(prefix.length));
}

/** Compares backwards from the given positions, because the last key rules out most values. */
function matches(pattern: Pattern, path: readonly string[], patternAt: number, pathAt: number): boolean {
  const [wanted, key] = [pattern[patternAt], path[pathAt]];
  if (wanted === ANY_DEPTH && matches(pattern, path, patternAt - 1, pathAt)) return true;
  if (wanted === undefined || key === undefined) return wanted === key;
  if (wanted === ANY_DEPTH) return matches(pattern, path, patternAt, pathAt - 1);
  if ((wanted === ANY_KEY || wanted === key) && matches(pattern, path, patternAt - 1, pathAt - 1)) return true;
  // Between two names the index is optional, so that `lines.card` applies to every line.
  const next = pattern[patternAt + 1];
  const skipsIndex = next !== undefined && ARRAY_INDEX.test(key) && isName(wanted) && isName(next);
  return skipsIndex && matches(pattern, path, patternAt, pathAt - 1);
}

function isName(key: string): boolean {
  return key !== ANY_KEY && key !== ANY_DEPTH && !ARRAY_INDEX.test(key);
}
