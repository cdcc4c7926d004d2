import { expect, it } from 'vitest';
import { BitColumn } from './bit-column.js';

it('keeps and counts the bit of each row', () => {
  const bits = new BitColumn();
  for (const row of [0, 30, 31, 31, 32, 5000]) bits.set(row, true);
  for (const row of [30, 30, 9000]) bits.set(row, false);
  const rows = Array.from({ length: 10_000 }, (_, row) => row);
  expect([rows.filter((row) => bits.has(row)), bits.count]).toEqual([[0, 31, 32, 5000], 4]);
});
