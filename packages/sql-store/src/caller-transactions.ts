import type { CommitLook } from './commit-watch.js';
import type { Queries } from './statements.js';

/** Works in transactions of callers. */
export interface CallerTransactions<Transaction> {
  /** @throws InvalidArgumentError for what is no transaction */
  queriesIn(call: 'enqueue' | 'ack', transaction: Transaction): Queries;
  /**
   * Makes a call when no other one in the same transaction is in its way.
   * @param locksNames whether it locks keys or a request id, which keeps out other transactions only
   */
  inTurn<Answer>(transaction: Transaction, locksNames: boolean, call: () => Promise<Answer>): Promise<Answer>;
  /** Called in the transaction, with the last job that it stored. @returns how to find out what became of it */
  look(queries: Queries, job: { readonly number: number }): Promise<CommitLook>;
}
