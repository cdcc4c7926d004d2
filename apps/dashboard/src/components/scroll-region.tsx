import type { ReactNode } from 'react';

interface ScrollRegionProps {
  /** The accessible name. Must be unique on the page. */
  readonly label: string;
  /** Must set a `max-height` and `overflow: auto`. */
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/** A labelled, focusable scroll container, so that keyboard users can scroll it with the arrow keys. */
export function ScrollRegion({ label, className, children }: ScrollRegionProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
    <section className={className} aria-label={label} tabIndex={0}>
      {children}
    </section>
  );
}
