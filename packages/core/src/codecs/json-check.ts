import type { SizeBudget } from './size-limit.js';
import { streamProblem } from './streams.js';

/** The maximum nesting depth. It also stops the traversal of circular values. */
export const LEVELS_MAX = 500;
const PATH_LENGTH_MAX = 120;

/** The first part of a value that would not survive a JSON round trip. */
export interface JsonProblem {
  /** Relative to the value, such as `.items[2].price`. Empty for the value itself. */
  path: string;
  readonly problem: string;
}

export interface JsonCheck {
  /** Whether each error must become its name and message, even if it has a `toJSON` method. */
  readonly hasBareErrors?: boolean;
  readonly budget: SizeBudget;
}

/**
 * Finds what `JSON.stringify` would change or drop. A replacer cannot do this, because it runs after `toJSON`, and it
 * is slower. The path is built only after a problem is found.
 *
 * Exceeding the budget counts as a problem. The size is an estimate: it includes inherited fields and ignores `toJSON`.
 */
export function findJsonProblem(value: unknown, check: JsonCheck, level = 0): JsonProblem | undefined {
  const { budget } = check;
  if (!budget.trySpend(typeof value === 'string' ? value.length + 2 : 1)) return { path: '', problem: 'is too large' };
  switch (typeof value) {
    case 'string':
    case 'boolean':
      return undefined;
    case 'number':
      return Number.isFinite(value) ? undefined : { path: '', problem: `is ${value}, which JSON turns into null` };
    case 'object':
      if (value === null) return undefined;
      if (level === LEVELS_MAX) return { path: '', problem: `is nested ${LEVELS_MAX} levels deep or is circular` };
      if (check.hasBareErrors && 'toJSON' in value)
        return { path: '', problem: 'has toJSON, which can return an error' };
      return Array.isArray(value) ? findInList(value, check, level + 1) : findInObject(value, check, level + 1);
    case 'undefined':
      return { path: '', problem: 'is undefined, which JSON cannot hold (use null)' };
    case 'bigint':
      return { path: '', problem: `is the BigInt ${value}n, which JSON cannot hold (use a string)` };
    default:
      return { path: '', problem: `is a ${typeof value}, which JSON drops` };
  }
}

function findInList(list: readonly unknown[], check: JsonCheck, level: number): JsonProblem | undefined {
  for (let index = 0; index < list.length; index++) {
    check.budget.trySpend(1);
    const found = findJsonProblem(list[index], check, level);
    if (found !== undefined) return within(`[${index}]`, found);
  }
  return undefined;
}

function findInObject(value: object, check: JsonCheck, level: number): JsonProblem | undefined {
  const problem = describeUnsupportedClass(value);
  if (problem !== undefined) return { path: '', problem: problem };
  const record = value as Record<string, unknown>;
  let isEmpty = true;
  for (const key in record) {
    isEmpty = false;
    const part = record[key];
    if (part === undefined) continue;
    check.budget.trySpend(key.length + 4);
    const found = findJsonProblem(part, check, level);
    if (found !== undefined) return within(accessor(key), found);
  }
  // The only method of an async iterable can have a symbol as its key.
  const hidden = isEmpty ? streamProblem(value) : undefined;
  return hidden === undefined ? undefined : { path: '', problem: hidden };
}

/**
 * Returns `undefined` for a plain object from any realm: a literal, a result of `JSON.parse`, or one without a
 * prototype.
 */
function describeUnsupportedClass(value: object): string | undefined {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return undefined;
  if (Object.getPrototypeOf(prototype) === null) return undefined;
  if (value instanceof Date) return 'is a Date, which comes back as a string (send value.toISOString())';
  if (value instanceof Map) return 'is a Map, which JSON empties (send Object.fromEntries(value) or [...value])';
  if (value instanceof Set) return 'is a Set, which JSON empties (send [...value])';
  const stream = streamProblem(value);
  if (stream !== undefined) return stream;
  const name: unknown = value.constructor?.name;
  return `is an instance of ${typeof name === 'string' && name !== '' ? name : 'a class'}, which comes back as a plain object`;
}

function within(step: string, found: JsonProblem): JsonProblem {
  found.path = step + found.path;
  return found;
}

export function accessor(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
}

/** Truncates a long path. Its beginning is enough to find the value. */
export function shortPath(path: string): string {
  return path.length > PATH_LENGTH_MAX ? `${path.slice(0, PATH_LENGTH_MAX)}…` : path;
}
