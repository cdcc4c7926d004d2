import { expect, it } from 'vitest';
import { type IdMatch, idRanges } from './id-ranges.js';
import { formatId } from './identity.js';

const TAG = 'abcde';
const NUMBERS = Array.from({ length: 50_000 }, (_, index) => 50_000 - index);

function selected(id: string, match: IdMatch): number[] {
  return idRanges(TAG, id, match).flatMap(({ from, below }) => NUMBERS.filter((n) => n >= from && n < below));
}

it.each(['ab', 'abcde-', 'abcde-1', 'abcde-z', 'abcde-10', 'abcde-zz', 'abcde-0', 'abcde-1!', 'other-1'])(
  'selects the ids that start with %s, newest first',
  (prefix) => {
    expect(selected(prefix, 'prefix')).toEqual(NUMBERS.filter((n) => formatId(TAG, n).startsWith(prefix)));
  },
);

it('selects one job for an exact id', () => {
  expect(selected('abcde-1', 'whole')).toEqual([1]);
});
