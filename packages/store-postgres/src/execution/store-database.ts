import { realTime } from '@holdfast/contract/internal';
import type { Queries, SqlDatabase, StatementName, Statements, TransactionOptions } from '@holdfast/sql-store';
import { LockTimeoutError } from '@holdfast/sql-store/internal';
import type { Queries as Connection, Database, TransactionQueries } from '../connection/database.js';
import { isLockTimeout } from '../connection/database-errors.js';
import { Diagnostics } from '../connection/diagnostics.js';
import type { Call, Calls } from './calls.js';
import { ClaimCursors, type ClaimPosition } from './claim-cursors.js';

/** Implements the store's operations on PostgreSQL. */
export class StoreDatabase implements SqlDatabase {
  readonly #database: Database;
  readonly #calls: Calls;
  readonly #diagnostics: Diagnostics;
  readonly #cursors: ClaimCursors;

  constructor(database: Database, calls: Calls) {
    this.#database = database;
    this.#calls = calls;
    this.#diagnostics = new Diagnostics(database);
    this.#cursors = new ClaimCursors({ countDeadTuples: () => this.#goneReady(), nowMs: () => realTime.monotonicMs() });
  }

  run<Name extends StatementName>(name: Name, values: Statements[Name]['values']): Promise<Statements[Name]['row'][]> {
    if (name === 'claim') return this.#claim(values as Statements['claim']['values']);
    if (name === 'storage') return this.#storage();
    return runCall(this.#database, this.#calls.onOwnPool(name, values));
  }

  transaction<Result>(work: (queries: Queries) => Promise<Result>, options?: TransactionOptions): Promise<Result> {
    return this.#database
      .transaction((queries) => work(this.#queriesIn(queries)), options)
      .catch((error: unknown) => {
        throw error instanceof Error && isLockTimeout(error.cause) ? new LockTimeoutError(error.cause) : error;
      });
  }

  batch<Result>(work: (queries: Queries) => Promise<Result>): Promise<Result> {
    const send = (transaction: TransactionQueries) => {
      const result = work(this.#queriesIn(transaction));
      transaction.commit();
      return result;
    };
    return this.#database.transaction(send);
  }

  #queriesIn(transaction: TransactionQueries): Queries {
    const run: Queries['run'] = (name, values) => runCall(transaction, this.#calls.onOwnPool(name, values));
    return {
      run,
      defer: async (name, values) => {
        const call = this.#calls.onOwnPool(name, values);
        transaction.defer(call.statement, call.values);
      },
      limitLockWaits: (ms) => transaction.defer({ text: "select set_config('lock_timeout', $1, true)" }, [`${ms}`]),
      runAndCommit(name, values) {
        const rows = run(name, values);
        transaction.commit();
        return rows;
      },
    };
  }

  #claim(values: Statements['claim']['values']): Promise<(Statements['claim']['row'] & ClaimPosition)[]> {
    const [queueIds, names, limit] = values;
    const { claim } = this.#calls.statements;
    return this.#cursors.take(JSON.stringify([queueIds, names]), limit, ({ priority, rank_ms, number }) =>
      this.#database.run(claim, [...values, priority, rank_ms, number]),
    );
  }

  async #goneReady(): Promise<number> {
    return (await this.#diagnostics.read<number>(this.#calls.statements.goneReady)) ?? 0;
  }

  async #storage(): Promise<Statements['storage']['row'][]> {
    const { storedBytes, walPosition } = this.#calls.statements;
    const bytes = await this.#diagnostics.read<number>(storedBytes);
    return [{ bytes, log_place: await this.#diagnostics.read<string>(walPosition) }];
  }
}

/** Not `async`: if the values cannot be encoded, it must throw before a commit is sent. */
function runCall<Row>(connection: Connection, { statement, values, read }: Call): Promise<Row[]> {
  return connection.run<object>(statement, values).then(read) as Promise<Row[]>;
}
