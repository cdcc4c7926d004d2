import type { EntryKeyRow, EntryPageRow, KeyRange, NewEntryRow, StripeRow } from '../rows/entry-rows.js';
import type { MarkedLease } from '../rows/marks.js';
import type { StatementSignature } from '../statement-signature.js';

/** The part of `Statements` that reads and writes entries. */
export interface EntryStatements {
  /** This and the next two statements return one row, read from one snapshot. Entries are in the order of `keys`. */
  entriesByKey: StatementSignature<[namespace: string, keys: readonly string[]], EntryPageRow>;
  /** `total` is the number of entries in `counted`. */
  entriesInRange: StatementSignature<
    [namespace: string, range: KeyRange, descending: boolean, limit: number, counted: KeyRange | null],
    EntryPageRow
  >;
  /** The entries that are due, ordered by due time and key, with `next_due_at_ms`. */
  dueEntries: StatementSignature<[namespace: string, limit: number], EntryPageRow>;
  /** Locks stripes in the given order until the transaction ends, and creates those that are missing. */
  lockStripes: StatementSignature<[stripes: readonly StripeRow[]], object>;
  /** The versions of those of the entries that exist. `position` is the 0-based index in `keys`. */
  entryVersions: StatementSignature<
    [keys: readonly EntryKeyRow[]],
    { readonly position: number; readonly version: string }
  >;
  /**
   * Writes and deletes entries, and counts one commit in each of their stripes, which are already locked. It reports a
   * conflict if an application's transaction has meanwhile created an entry that `is_new`. The caller then rolls back.
   */
  writeEntries: StatementSignature<
    [puts: readonly NewEntryRow[], deletes: readonly EntryKeyRow[], stripes: readonly StripeRow[]],
    { readonly is_conflict?: boolean }
  >;
  /** Without locking a stripe, inserts the entry and returns a row, unless the entry exists. */
  reserveEntry: StatementSignature<[entry: NewEntryRow], object>;
  /**
   * Sets the job numbers of the first entry, which is reserved, and inserts the others.
   * It counts a commit in each namespace by appending to `entry_ledger`, and so locks no stripe.
   */
  createEntries: StatementSignature<[entries: readonly NewEntryRow[]], object>;
  /**
   * For each namespace, the sum of its stripes' counts plus its rows in `entry_ledger`, which statements that write end
   * notices also append to. Maintenance folds those rows into a stripe. An unwritten namespace may be omitted.
   */
  entryCommits: StatementSignature<
    [namespaces: readonly string[]],
    { readonly namespace: string; readonly commits: number }
  >;
}

/** A commit that writes one entry if it has the expected version. */
export interface EntrySwap {
  readonly entry: NewEntryRow;
  readonly ifVersion: string | null;
  readonly stripe: number;
  /** See `Queries.limitLockWaits`. It applies once the stripe is locked. */
  readonly lockWaitMs: number;
  readonly mark: MarkedLease | undefined;
}
