import type { Queries } from '../statements.js';
import type { CommitCheck } from './commit-watch.js';

/** Works in transactions of callers. */
export interface CallerTransactions<Transaction> {
  /** @throws InvalidArgumentError for what is no transaction */
  queriesIn(call: 'enqueue' | 'ack', transaction: Transaction): Queries;
  /** Makes a call when those before it in the same transaction have ended: locks keep out other transactions only. */
  inTurn<Answer>(transaction: Transaction, queries: Queries, call: () => Promise<Answer>): Promise<Answer>;
  /** Called in the transaction, with the last job that it stored. @returns how to find out what became of it */
  look(queries: Queries, job: { readonly number: number }): Promise<CommitCheck>;
}
