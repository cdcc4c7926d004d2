import type { StatementName, Statements } from '@holdfast/sql-store';
import type { StepContext } from '../sql/step-context.js';

/**
 * How a step runs when it is not part of a larger transaction. `autocommit`: without a transaction. `transaction`: in
 * READ COMMITTED. `snapshot`: read-only, from one snapshot. `readUncommitted`: in READ UNCOMMITTED.
 */
export type Scope = 'autocommit' | 'transaction' | 'snapshot' | 'readUncommitted';

type Rows<Name extends StatementName> = readonly Statements[Name]['row'][];

/** The part of a call that runs in its transaction. */
type Work<Result> = (db: StepContext) => Promise<Result>;

/** Implements one store operation as a sequence of SQL statements. */
export interface Step<Name extends StatementName> {
  readonly scope: Scope;
  readonly run: (db: StepContext, values: Statements[Name]['values']) => Promise<Rows<Name>>;
  /** A cheap check before the transaction starts. If it returns false, the step is skipped and returns no rows. */
  readonly hasWork?: (db: StepContext, values: Statements[Name]['values']) => Promise<boolean>;
  /**
   * Runs before the transaction starts. Returns the step's rows, or work that replaces `run` and reuses what was read.
   */
  readonly prepare?: (db: StepContext, values: Statements[Name]['values']) => Promise<Rows<Name> | Work<Rows<Name>>>;
}
