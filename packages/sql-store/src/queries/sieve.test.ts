import { TextSearch } from '@holdfast/contract/internal';
import { expect, it } from 'vitest';
import { textSieveOf } from './sieve.js';

it.each([
  [{ text: 'Order_7%' }, [String.raw`%order\_7\%%`, String.raw`%\\u%`]],
  [{ errorText: 'Zoë "Müller"' }, ['%ller%', String.raw`%\\u%`]],
  [{ text: '東京' }, undefined],
  [{ group: 'shop' }, undefined],
])('looks for the longest certain part of %j', (filter, patterns) => {
  expect(textSieveOf(filter)?.patterns).toEqual(patterns);
});

it('passes every other character that a search takes for an ASCII one', () => {
  const lookalikes = [];
  for (let code = 0x80; code <= 0x10ffff; code++) {
    const other = String.fromCodePoint(code);
    for (const ascii of other.toLowerCase().normalize().match(/[ -~]/g) ?? []) lookalikes.push([other, ascii]);
  }
  expect(lookalikes).not.toEqual([]);
  for (const [other, text] of lookalikes) {
    expect(new TextSearch(text).inText(other)).toBe(true);
    expect(textSieveOf({ text })?.patterns.includes(`%${other}%`) ?? true, other).toBe(true);
  }
});
