import type { StatementName, Statements } from '@holdfast/sql-store';
import type { StatementContext } from './statement-context.js';

/**
 * How a statement runs when it is not part of a larger transaction. `autocommit`: without a transaction.
 * `transaction`: in READ COMMITTED. `snapshot`: read-only, from one snapshot. `readUncommitted`: in READ UNCOMMITTED.
 */
export type Scope = 'autocommit' | 'transaction' | 'snapshot' | 'readUncommitted';

type Rows<Name extends StatementName> = readonly Statements[Name]['row'][];

/** The part of a call that runs in its transaction. */
type Work<Result> = (db: StatementContext) => Promise<Result>;

/** Implements one named statement of the store as a sequence of SQL queries. */
export interface Statement<Name extends StatementName> {
  readonly scope: Scope;
  readonly run: (db: StatementContext, values: Statements[Name]['values']) => Promise<Rows<Name>>;
  /** A cheap check before the transaction starts. If it returns false, the statement is skipped and returns no rows. */
  readonly hasWork?: (db: StatementContext, values: Statements[Name]['values']) => Promise<boolean>;
  /**
   * Runs before the transaction starts. Returns the rows, or work that replaces `run` and reuses what was read.
   */
  readonly prepare?: (
    db: StatementContext,
    values: Statements[Name]['values'],
  ) => Promise<Rows<Name> | Work<Rows<Name>>>;
}
