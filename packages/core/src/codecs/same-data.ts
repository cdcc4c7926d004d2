import { isDeepStrictEqual } from 'node:util';
import { haveSameOpaqueParts } from '@holdfast/contract/internal';

/** Compares two values that a codec has returned. */
export function isSameData(one: unknown, other: unknown): boolean {
  return isDeepStrictEqual(one, other) && haveSameOpaqueParts(one, other);
}
