import { expect, it } from 'vitest';
import { arrayLiteral } from './array-literal.js';

it('formats numbers, booleans, strings, bytes and nulls for PostgreSQL', () => {
  expect(arrayLiteral([1, null, 2.5])).toBe('{1,NULL,2.5}');
  expect(arrayLiteral([true, false])).toBe('{true,false}');
  expect(arrayLiteral(['a', '', 'NULL', '{},', 'a"b\\c', null])).toBe('{"a","","NULL","{},","a\\"b\\\\c",NULL}');
  expect(arrayLiteral([Buffer.from([0, 255]), null])).toBe('{"\\\\x00ff",NULL}');
});

it('formats an array of only nulls as empty, because unnest pads it', () => {
  expect(arrayLiteral([null, null])).toBe('{}');
  expect(arrayLiteral([])).toBe('{}');
});
