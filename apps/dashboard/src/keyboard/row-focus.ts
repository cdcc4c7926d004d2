import type { RefObject } from 'react';

const ROW = 'tr[data-row]';
const ROW_TARGET = '[data-row-target]';

/** Moves focus between table rows. Focus goes to the row's link, so Enter works without a handler. */
export interface RowFocus {
  /** Returns the `data-row` value of the focused row. */
  current(): string | undefined;
  /** Moves focus by `step` rows, starting at `fromId` if no row has focus. Returns the new row's `data-row` value. */
  move(step: number, fromId?: string): string | undefined;
}

export function rowFocus(container: RefObject<HTMLElement | null>): RowFocus {
  return {
    current: () => focusedRow()?.dataset.row,
    move(step, fromId) {
      const all = rowsOf(container);
      const focused = focusedRow();
      // Prefer the focused element to the ID: on the Leases page, one job can appear in several rows.
      const from = all.findIndex((row) => (focused === undefined ? row.dataset.row === fromId : row === focused));
      if (from === -1) return focusRow(step > 0 ? all[0] : all.at(-1));
      return focusRow(all[Math.min(all.length - 1, Math.max(0, from + step))]);
    },
  };
}

export function rowsOf(container: RefObject<HTMLElement | null>): readonly HTMLElement[] {
  return [...(container.current?.querySelectorAll<HTMLElement>(ROW) ?? [])];
}

export function focusedRow(): HTMLElement | undefined {
  return document.activeElement?.closest<HTMLElement>(ROW) ?? undefined;
}

export function targetOf(row: HTMLElement | undefined): HTMLElement | undefined {
  return row?.querySelector<HTMLElement>(ROW_TARGET) ?? undefined;
}

function focusRow(row: HTMLElement | undefined): string | undefined {
  const target = targetOf(row);
  target?.focus();
  target?.scrollIntoView?.({ block: 'nearest' });
  return row?.dataset.row;
}
