import { type ReactNode, type RefObject, useEffect, useRef } from 'react';
import table from '../components/data/table.module.css';
import { focusedRow, rowsOf, targetOf } from '../keyboard/row-focus.js';

interface LiveTableContainerProps {
  readonly ref: RefObject<HTMLDivElement | null>;
  /** Must be a stable function. */
  readonly onHover: (hovered: boolean) => void;
  /** Floats over the rows. It is inside the hover area, so appearing under the pointer does not end the hover. */
  readonly note: ReactNode;
  readonly children: ReactNode;
}

/** Wraps a table whose rows change. Recovers focus when the focused row is removed, and reports hovering. */
export function LiveTableContainer({ ref, onHover, note, children }: LiveTableContainerProps) {
  const focusRecovery = useFocusRecovery(ref);
  // No `mouseleave` event fires if the table unmounts under the pointer.
  useEffect(() => () => onHover(false), [onHover]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only tracks hovering.
    <div onMouseEnter={() => onHover(true)} onMouseLeave={() => onHover(false)}>
      {note}
      <div ref={ref} className={table.frame} {...focusRecovery}>
        {children}
      </div>
    </div>
  );
}

/**
 * When the focused row leaves the list after an action or refresh, moves focus to the row that took its place.
 * Otherwise keyboard users would have to start again from the top of the page.
 */
function useFocusRecovery(container: RefObject<HTMLElement | null>) {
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
