import { isDeepStrictEqual } from 'node:util';
import { haveSameOpaqueParts } from '@holdfast/contract/internal';

/**
 * Partial deep equality: `actual` may have extra properties where `expected` is a plain object. Supports asymmetric
 * matchers, such as those of Jest and Vitest.
 */
export function matchesPart(actual: unknown, expected: unknown): boolean {
  if (isMatcher(expected)) return expected.asymmetricMatch(actual);
  if (Array.isArray(expected)) {
    return (
      Array.isArray(actual) &&
      actual.length === expected.length &&
      expected.every((item, index) => matchesPart(actual[index], item))
    );
  }
  if (!isPlain(expected)) return isDeepStrictEqual(actual, expected) && haveSameOpaqueParts(actual, expected);
  if (typeof actual !== 'object' || actual === null) return false;
  return Object.entries(expected).every(([key, part]) => matchesPart(Reflect.get(actual, key), part));
}

interface Matcher {
  asymmetricMatch(actual: unknown): boolean;
}

function isMatcher(value: unknown): value is Matcher {
  return typeof value === 'object' && value !== null && typeof Reflect.get(value, 'asymmetricMatch') === 'function';
}

/** Works across realms, because a test runner may have its own `Object`. */
function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
