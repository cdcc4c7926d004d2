import { SqlText, sql } from './sql-text.js';

/** A visible `job_change` row, or the bound row from `settled_changes`. */
export interface VisibleChangeRow {
  readonly id: number;
  readonly still_open: string | null;
  readonly is_bound: number;
  /** The server's `auto_increment_increment`. */
  readonly increment: number;
}

/**
 * Bounds the size of a statement. An action misses the jobs that were changed after this many open changes, and an
 * application's transaction has one for each of its calls.
 */
const OPEN_MAX = 20_000;

/**
 * Emulates PostgreSQL snapshots, because MySQL does not expose transaction visibility to ordinary users. Every
 * transaction that moves jobs inserts a `job_change` row and stamps the jobs with its id. A gap below a visible id is a
 * transaction that is still open, or one that rolled back and so stamped no job.
 * @returns the snapshot in PostgreSQL's format: `xmin:xmax:open,open,…`
 */
export function snapshotText(rows: readonly VisibleChangeRow[]): string {
  const bound = rows.find(({ is_bound }) => is_bound === 1);
  if (bound === undefined) throw new Error('The settled_changes table is empty, so no snapshot can be taken.');
  const shown = rows.flatMap(({ id, is_bound }) => (is_bound === 1 ? [] : [id])).sort((one, other) => one - other);
  const isShown = new Set(shown);
  const open = numbersIn(bound.still_open).filter((number) => !isShown.has(number));
  for (const number of missing(shown, bound)) {
    if (open.length >= OPEN_MAX) return written(open, number);
    open.push(number);
  }
  return written(open, Math.max(bound.id, (shown.at(-1) ?? 0) + 1));
}

/** Yields the gaps between the visible ids at or above the bound. */
function* missing(shown: readonly number[], { id: below, increment: apart }: VisibleChangeRow): Generator<number> {
  const recent = shown.filter((number) => number >= below);
  const isOfOneServer = recent.every((number) => (number - (recent[0] ?? 0)) % apart === 0);
  const increment = isOfOneServer ? apart : 1;
  let last = below - 1;
  for (const number of recent) {
    const first = number - increment * Math.floor((number - last - 1) / increment);
    for (let between = first; between < number; between += increment) yield between;
    last = number;
  }
}

function written(open: readonly number[], end: number): string {
  return `${open[0] ?? end}:${end}:${open.join(',')}`;
}

function numbersIn(text: string | null | undefined): number[] {
  return text ? text.split(',').map(Number) : [];
}

/** A condition that a row has not changed since a snapshot. Always true for a null snapshot. */
export function unchangedSince(changedIn: string, snapshot: string | null): SqlText {
  if (snapshot === null) return sql`true`;
  const [, end, open] = snapshot.split(':');
  const column = new SqlText(changedIn);
  const others = numbersIn(open);
  const isBefore = sql`${column} < ${Number(end)}`;
  return others.length === 0 ? isBefore : sql`${isBefore} and ${column} not in (${others})`;
}
