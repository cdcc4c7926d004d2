import { readFileSync } from 'node:fs';

/** Reads a file, given its path from the root of the repository. */
export function readRepositoryFile(path: string): string {
  return readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8');
}

/** Returns the names in backticks. */
export function namesIn(cell: string): string[] {
  return [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name!);
}

/**
 * Returns the table rows under a heading of a reference page, including its subsections. Each name in a row's first
 * cell maps to the row's other cells.
 */
export function rowsOf(page: string, heading: string): Map<string, string[]> {
  const section = new RegExp(`^(#+) ${heading}\\n([^]*?)(?=^(?!\\1#)#+ |(?![^]))`, 'm');
  const text = section.exec(readRepositoryFile(`docs/reference/${page}.md`))?.[2] ?? '';
  const rows = [...text.matchAll(/^\| (`.*) \|$(?!\n\| ---)/gm)].map(([, row]) =>
    row!.split('|').map((cell) => cell.trim()),
  );
  return new Map(rows.flatMap(([first, ...cells]) => namesIn(first!).map((name) => [name, cells])));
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

/** The keys of all members of a union. */
export type KeysOf<Union> = Union extends unknown ? keyof Union : never;

type Words<Text> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text;
type Difference<A, B> = Exclude<A, B> | Exclude<B, A>;

/** Splits a list of names. It compiles only if they are exactly `Keys`; otherwise the error shows the difference. */
export function exactly<Keys>() {
  return <Text extends string>(
    names: Text &
      ([Difference<Keys, Words<Text>>] extends [never] ? unknown : { differs: Difference<Keys, Words<Text>> }),
  ) => names.split(' ');
}
