import { act, renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useStableRows } from './stable-rows.js';

const row = (id: string, state = 'ready') => ({ id, state });

function renderRows() {
  return renderHook(({ listKey, rows, frozen }) => useStableRows(listKey, rows, frozen), {
    initialProps: { listKey: 'a', rows: [row('2'), row('1')], frozen: true },
  });
}

it('keeps the row order while frozen, updates cells and counts new rows', () => {
  const { result, rerender } = renderRows();
  rerender({ listKey: 'a', rows: [row('4'), row('3'), row('2', 'leased')], frozen: true });
  expect(result.current.rows).toEqual([row('2', 'leased'), row('1')]);
  expect(result.current.newer).toBe(2);
  expect([...result.current.removed]).toEqual(['1']);
});

it('shows the current order when unfrozen, on request, and when the list changes', () => {
  const { result, rerender } = renderRows();
  const fresh = [row('3'), row('2')];
  rerender({ listKey: 'a', rows: fresh, frozen: true });
  act(() => result.current.resetOrder());
  expect(result.current).toMatchObject({ rows: fresh, newer: 0 });
  rerender({ listKey: 'b', rows: [row('9')], frozen: true });
  expect(result.current.rows).toEqual([row('9')]);
  rerender({ listKey: 'b', rows: fresh, frozen: false });
  expect(result.current.rows).toEqual(fresh);
});
