import { type ReactNode, type RefObject, useEffect } from 'react';
import table from '../components/data/table.module.css';
import { useKeptFocus } from '../keyboard/focus-recovery.js';

interface RowFrameProps {
  readonly ref: RefObject<HTMLDivElement | null>;
  /** Must be a stable function. */
  readonly onPointed: (pointed: boolean) => void;
  /** Floats over the rows. It is inside the hover area, so appearing under the pointer does not end the hover. */
  readonly note: ReactNode;
  readonly children: ReactNode;
}

/** Wraps a table whose rows change. Recovers focus when the focused row is removed, and reports hovering. */
export function RowFrame({ ref, onPointed, note, children }: RowFrameProps) {
  const keptFocus = useKeptFocus(ref);
  // No `mouseleave` event fires if the table unmounts under the pointer.
  useEffect(() => () => onPointed(false), [onPointed]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only tracks hovering.
    <div onMouseEnter={() => onPointed(true)} onMouseLeave={() => onPointed(false)}>
      {note}
      <div ref={ref} className={table.frame} {...keptFocus}>
        {children}
      </div>
    </div>
  );
}
