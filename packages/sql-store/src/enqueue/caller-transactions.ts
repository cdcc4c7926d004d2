import type { Queries } from '../statements.js';
import type { CommitCheck } from './commit-watch.js';

/** Lets `enqueue`, `ack` and `commit` run inside a transaction that the application owns. */
export interface CallerTransactions<Transaction> {
  /** @throws InvalidArgumentError if `transaction` is not a transaction adapter */
  queriesIn(call: 'enqueue' | 'ack' | 'commit', transaction: Transaction): Queries;
  /**
   * Runs calls in the same transaction one at a time, because database locks only exclude other transactions.
   * @param call receives what the statement `identity` would return in the transaction
   */
  inTurn<Result>(
    transaction: Transaction,
    queries: Queries,
    call: (identity: string) => Promise<Result>,
  ): Promise<Result>;
  /**
   * Returns a function that checks whether the transaction has committed. Called inside the transaction, with the last
   * job that it stored, if any.
   */
  look(queries: Queries, job?: { readonly number: number }): Promise<CommitCheck>;
}
