import { type RefObject, useEffect, useRef } from 'react';
import { focusedRow, rowsOf, targetOf } from './row-focus.js';

/**
 * A row with focus can leave the list, by an act or by a refresh. Focus then goes to the row that took its place, so that
 * whoever works by keyboard goes on where they were instead of starting from the top of the page.
 */
export function useKeptFocus(frame: RefObject<HTMLElement | null>) {
  const last = useRef<{ readonly row: HTMLElement; readonly place: number }>(undefined);
  const note = () => {
    const row = focusedRow();
    last.current = row && frame.current?.contains(row) ? { row, place: rowsOf(frame).indexOf(row) } : undefined;
  };
  useEffect(() => {
    if (last.current?.row.isConnected === false && document.activeElement === document.body) {
      const rows = rowsOf(frame);
      // Nobody asked for this, and they may be reading far from that row by now.
      targetOf(rows[last.current.place] ?? rows.at(-1))?.focus({ preventScroll: true });
    }
    note();
  });
  return { onFocus: note };
}
