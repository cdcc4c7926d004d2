import { readFileSync } from 'node:fs';

/** Reads a file, given its path from the root of the repository. */
export function readRepositoryFile(path: string): string {
  return readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');
}

/** Returns the names in backticks. */
function namesIn(cell: string): string[] {
  return [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name!);
}

/** A table row: the names in its first cell, and its cells by column. */
export interface Row {
  readonly names: readonly string[];
  readonly cells: Readonly<Record<string, string>>;
}

/** Returns the rows of the tables under a heading of a reference page, including its subsections. */
export function rowsOf(page: string, heading: string): Row[] {
  const section = new RegExp(`^(#+) ${heading}\\n([^]*?)(?=^(?!\\1#)#+ |(?![^]))`, 'm');
  const text = section.exec(readRepositoryFile(`docs/reference/${page}.md`))?.[2] ?? '';
  return (text.match(/(^\|.*\n)+/gm) ?? []).flatMap((table) => {
    const [columns = [], , ...rows] = table.trim().split('\n').map(cellsOf);
    return rows.map((row) => ({
      names: namesIn(row[0]!),
      cells: Object.fromEntries(columns.map((column, index) => [column, row[index]!])),
    }));
  });
}

function cellsOf(line: string): string[] {
  return line
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim());
}

const UNITS: Readonly<Record<string, number>> = {
  s: 1000,
  min: 60_000,
  h: 3_600_000,
  days: 86_400_000,
  years: 366 * 86_400_000,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
};

/** Returns the numbers in a cell, in milliseconds or bytes: "0 to 1 h" gives `[0, 3600000]`. */
export function numbersIn(cell = ''): number[] {
  return [...cell.matchAll(/(\d[\d,]*)(?: (\w+))?/g)].map(
    ([, digits, unit = '']) => Number(digits!.replaceAll(',', '')) * (UNITS[unit] ?? 1),
  );
}
