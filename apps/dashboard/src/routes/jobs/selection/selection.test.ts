import { act, renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useJobSelection } from './selection.js';

const order = ['a', 'b', 'c', 'd', 'e'];

it('selects or deselects a range in either direction', () => {
  const { result } = renderHook(() => useJobSelection('all'));
  act(() => result.current.toggle('d'));
  act(() => result.current.toggleRange('b', order));
  expect(result.current.ids.toSorted()).toEqual(['b', 'c', 'd']);
  act(() => result.current.toggleRange('d', order));
  expect(result.current.size).toBe(0);
});

it('selects only the clicked job if the range started on another page', () => {
  const { result } = renderHook(() => useJobSelection('all'));
  act(() => result.current.toggle('z'));
  act(() => result.current.toggleRange('c', order));
  expect(result.current.ids).toEqual(['z', 'c']);
});

it('clears the selection when the filter changes', () => {
  const { result, rerender } = renderHook(({ filterKey }) => useJobSelection(filterKey), {
    initialProps: { filterKey: 'a' },
  });
  act(() => result.current.set(order, true));
  expect(result.current.size).toBe(5);
  rerender({ filterKey: 'b' });
  expect(result.current.size).toBe(0);
  rerender({ filterKey: 'a' });
  expect(result.current.size).toBe(0);
});

it('keeps all other matching jobs selected when some are deselected', () => {
  const { result } = renderHook(() => useJobSelection('dead'));
  act(() => result.current.toggle('a'));
  act(() => result.current.selectAll());
  act(() => result.current.toggle('b'));
  expect(result.current).toMatchObject({ all: true, ids: [], except: ['b'] });
  expect(['a', 'b', 'on another page'].map(result.current.has)).toEqual([true, false, true]);
  act(() => result.current.toggleRange('d', order));
  act(() => result.current.toggle('c'));
  expect(result.current.except).toEqual(['b', 'd']);
  act(() => result.current.set(order, true));
  expect(result.current).toMatchObject({ all: true, except: [] });
});
