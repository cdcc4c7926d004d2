import { type ReactNode, type RefObject, useEffect } from 'react';
import table from '../components/data/table.module.css';
import { useFocusRecovery } from '../keyboard/focus-recovery.js';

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
