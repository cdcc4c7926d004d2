import { type RefObject, useEffect, useRef } from 'react';
import { focusedRow, rowsOf, targetOf } from './row-focus.js';

/**
 * When the focused row leaves the list after an action or refresh, moves focus to the row that took its place.
 * Otherwise keyboard users would have to start again from the top of the page.
 */
export function useFocusRecovery(container: RefObject<HTMLElement | null>) {
  const last = useRef<{ readonly row: HTMLElement; readonly index: number }>(undefined);
  const rememberFocus = () => {
    const row = focusedRow();
    last.current = row && container.current?.contains(row) ? { row, index: rowsOf(container).indexOf(row) } : undefined;
  };
  useEffect(() => {
    if (last.current?.row.isConnected === false && document.activeElement === document.body) {
      const rows = rowsOf(container);
      // The user did not request this focus change and may have scrolled elsewhere.
      targetOf(rows[last.current.index] ?? rows.at(-1))?.focus({ preventScroll: true });
    }
    rememberFocus();
  });
  return { onFocus: rememberFocus };
}
