import { visibleName } from './visible-text.js';

export interface Column<Row> {
  readonly title: string;
  readonly alignRight?: boolean;
  text(row: Row): string;
}

/** The lines of a table with a heading. Cells are escaped before they are measured, so that padding hides no space. */
export function tableLines<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string[] {
  const padded = columns.map(({ title, alignRight, text }) => {
    const cells = [title, ...rows.map((row) => visibleName(text(row)))];
    const width = cells.reduce((widest, cell) => Math.max(widest, cell.length), 0);
    return cells.map((cell) => (alignRight ? cell.padStart(width) : cell.padEnd(width)));
  });
  return Array.from({ length: rows.length + 1 }, (_, line) =>
    padded
      .map((cells) => cells[line])
      .join('  ')
      .trimEnd(),
  );
}
