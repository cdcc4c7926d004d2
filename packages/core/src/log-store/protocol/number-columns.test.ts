import { expect, it } from 'vitest';
import { Float64Column, SparseColumn, Uint32Column } from './number-columns.js';

it('returns any number of values and then starts empty', () => {
  for (const column of [new Float64Column(), new Uint32Column()]) {
    for (const count of [1000, 3, 0, 70]) {
      for (let number = 0; number < count; number++) column.push(number * 7);
      expect(column.count).toBe(count);
      expect([...column.take()]).toEqual(Array.from({ length: count }, (_, number) => number * 7));
    }
  }
});

it('returns a copy that later batches do not change', () => {
  const column = new Uint32Column();
  column.push(1);
  const taken = column.take();
  column.push(2);
  expect([...taken]).toEqual([1]);
  expect(taken.buffer.byteLength).toBe(4);
});

it('discards values from the given count on, if there are any', () => {
  const column = new Float64Column();
  for (const number of [1, 2, 3]) column.push(number);
  column.truncate(5);
  column.truncate(1);
  column.push(9);
  expect([...column.take()]).toEqual([1, 9]);
});

it('marks missing values with NaN, and returns undefined if all are missing', () => {
  const column = new SparseColumn();
  column.put(0, undefined);
  expect(column.take(3)).toBeUndefined();
  column.put(0, undefined);
  column.put(1, 5);
  column.put(2, undefined);
  column.put(3, 0);
  column.put(4, undefined);
  expect([...column.take(5)!]).toEqual([Number.NaN, 5, Number.NaN, 0, Number.NaN]);
  expect(column.take(2)).toBeUndefined();
});

it('discards sparse values from the given count on', () => {
  const column = new SparseColumn();
  column.put(2, 7);
  column.truncate(1);
  expect([...column.take(1)!]).toEqual([Number.NaN]);
  column.put(0, 7);
  column.truncate(0);
  expect(column.take(4)).toBeUndefined();
});
