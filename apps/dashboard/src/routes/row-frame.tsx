import { type ReactNode, type RefObject, useEffect } from 'react';
import table from '../components/table.module.css';
import { useKeptFocus } from '../keyboard/kept-focus.js';

interface RowFrameProps {
  readonly ref: RefObject<HTMLDivElement | null>;
  /** The same function each time. */
  readonly onPointed: (pointed: boolean) => void;
  /** Lies over the rows, and may come up under the pointer: which has not left them for that. */
  readonly note: ReactNode;
  readonly children: ReactNode;
}

/** Around a table whose rows come and go: keeps focus among them, and tells whether somebody points at them. */
export function RowFrame({ ref, onPointed, note, children }: RowFrameProps) {
  const keptFocus = useKeptFocus(ref);
  // A table that is taken from under the pointer never hears it leave.
  useEffect(() => () => onPointed(false), [onPointed]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: only notes whether somebody points at the rows.
    <div onMouseEnter={() => onPointed(true)} onMouseLeave={() => onPointed(false)}>
      {note}
      <div ref={ref} className={table.frame} {...keptFocus}>
        {children}
      </div>
    </div>
  );
}
