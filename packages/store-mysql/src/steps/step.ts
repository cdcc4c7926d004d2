import type { StatementName, Statements } from '@holdfast/sql-store';
import type { StepContext } from '../sql/step-context.js';

/**
 * How a step runs when it is not part of a larger transaction. `autocommit`: without a transaction. `transaction`: in
 * READ COMMITTED. `snapshot`: read-only, from one snapshot. `readUncommitted`: in READ UNCOMMITTED.
 */
export type Scope = 'autocommit' | 'transaction' | 'snapshot' | 'readUncommitted';

/** Implements one store operation as a sequence of SQL statements. */
export interface Step<Name extends StatementName> {
  readonly scope: Scope;
  readonly run: (db: StepContext, values: Statements[Name]['values']) => Promise<readonly Statements[Name]['row'][]>;
  /** A cheap check before the transaction starts. If it returns false, the step is skipped and returns no rows. */
  readonly hasWork?: (db: StepContext, values: Statements[Name]['values']) => Promise<boolean>;
  /** Like `hasWork`, for a step that may have rows to return without a transaction. `undefined` runs the step. */
  readonly shortcut?: (
    db: StepContext,
    values: Statements[Name]['values'],
  ) => Promise<readonly Statements[Name]['row'][] | undefined>;
}
