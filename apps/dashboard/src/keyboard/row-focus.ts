import type { RefObject } from 'react';

const ROW = 'tr[data-row]';
const ROW_TARGET = '[data-row-target]';

/** Moves focus between the rows of a table. A row takes focus through its link, so Enter needs no code. */
export interface RowFocus {
  /** `data-row` of the row with focus. */
  current(): string | undefined;
  /** Focuses the row that many rows on, from the one with focus or else from `fromId`. Answers its `data-row`. */
  move(step: number, fromId?: string): string | undefined;
}

export function rowFocus(container: RefObject<HTMLElement | null>): RowFocus {
  return {
    current: () => focusedRow()?.dataset.row,
    move(step, fromId) {
      const all = rowsOf(container);
      const focused = focusedRow();
      // By the element where there is one: a job whose leases expire has several rows.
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
