import type { ComponentProps, ReactNode } from 'react';

interface ScrollRegionProps extends Pick<ComponentProps<'section'>, 'ref' | 'onScroll'> {
  /** The accessible name. Must be unique on the page. */
  readonly label: string;
  /** Must set a `max-height` and `overflow: auto`. */
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/** A labelled, focusable scroll container, so that keyboard users can scroll it with the arrow keys. */
export function ScrollRegion({ label, children, ...rest }: ScrollRegionProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard.
    <section {...rest} aria-label={label} tabIndex={0}>
      {children}
    </section>
  );
}
