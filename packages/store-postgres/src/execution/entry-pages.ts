import type { EntryPageRow, EntryRow } from '@holdfast/sql-store';

/** A row of a statement that reads a page. See `page` in statements/entries.ts. */
type MatchRow = Omit<EntryPageRow, 'entries' | 'matched'> & {
  readonly [Column in keyof EntryRow]: EntryRow[Column] | null;
};

/** Collects the rows of a page, of which there is at least one. */
export function entryPageOf(rows: readonly object[]): EntryPageRow[] {
  const matches = rows as readonly MatchRow[];
  const { at_ms, total = null, next_due_at_ms = null, entry_key } = matches[0]!;
  const entries = matches.filter((row): row is MatchRow & EntryRow => row.value !== null);
  return [{ entries, matched: entry_key === null ? 0 : matches.length, at_ms, total, next_due_at_ms }];
}
