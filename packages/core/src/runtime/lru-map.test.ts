import { expect, it } from 'vitest';
import { LruMap } from './lru-map.js';

it('evicts the least recently used entries until the weight fits', () => {
  const evicted: string[] = [];
  const map = new LruMap<string, string>(10, (value) => evicted.push(value));
  for (const key of ['a', 'b', 'c']) map.set(key, key, 3);
  map.get('a');
  map.set('d', 'd', 5);
  expect(evicted).toEqual(['b', 'c']);
  expect(['a', 'b', 'd'].map((key) => map.get(key))).toEqual(['a', undefined, 'd']);
});

it('does not count replaced or deleted entries', () => {
  const map = new LruMap<string, number>(10);
  map.set('a', 1, 5);
  map.set('b', 2, 5);
  map.set('b', 3, 5);
  map.delete('b');
  map.set('c', 4, 5);
  expect(['a', 'b', 'c'].map((key) => map.get(key))).toEqual([1, undefined, 4]);
});

it('keeps a new entry that exceeds the limit', () => {
  const map = new LruMap<string, number>(10);
  map.set('a', 1, 1);
  map.set('b', 2, 11);
  expect([map.get('a'), map.get('b')]).toEqual([undefined, 2]);
});
