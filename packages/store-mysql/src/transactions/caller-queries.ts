import { InvalidArgumentError, StoreFailedError } from '@holdfast/contract';
import type { Queries, StatementName, Statements } from '@holdfast/sql-store';
import type { Schema } from '../schema/schema.js';
import { type SqlText, sql } from '../sql/sql-text.js';
import { NEW_CHANGE, type Work } from '../sql/step-context.js';
import { boundValues, plainRow } from '../sql/values.js';
import { STEPS } from '../statements.js';

/** What stands at a question mark. */
export type MysqlValue = string | number | Buffer | null;

/**
 * A transaction of the caller's, in which the store runs statements of its own. It must be on the server of the store, whose tables are named
 * with their schema. One of the functions below makes it from what your library gives you.
 */
export interface MysqlTransaction {
  /** The object of your library, by which calls in the same transaction are recognised. Default: this object. */
  readonly source?: object;
  /** Runs SQL with a question mark for each value. @returns its rows; for an insert an object with its `insertId`, if the library tells it */
  run(text: string, values: readonly MysqlValue[]): Promise<unknown>;
}

/** What a library passes on of the answer to an insert. */
type Inserted = { readonly insertId?: unknown; readonly serverStatus?: number } | null | undefined;

/** A bit of `serverStatus`. */
const IN_TRANSACTION = 1;
/** The error of the server by which `unlessUndone` fails a statement. */
const SUBQUERY_OF_TWO_ROWS = 1242;
const UNDONE = 'The transaction was rolled back while this call was under way. Nothing of the call is stored.';

/** Sources that tell no `insertId`. A mark is of no use there, and would come between an insert of another call and its question for the number. */
const unnumbered = new WeakSet<object>();

/** For one call of the store. */
export class CallerQueries implements Queries {
  /** See `Work.mark`. It is sent before the call waits for anything, so that it is ahead of a rollback. */
  readonly mark: Promise<number | undefined>;
  readonly #transaction: MysqlTransaction;
  readonly #schema: Schema;
  readonly #work: Work;

  /** @param kept the connection that the store keeps, if it has one */
  constructor(transaction: MysqlTransaction, schema: Schema, work: Omit<Work, 'rows'>, kept: Work | undefined) {
    this.#transaction = transaction;
    this.#schema = schema;
    this.#work = { ...work, rows: (query) => this.#rows(query) };
    this.mark = this.#setMark(kept);
    // The first step tells of it, which may be much later.
    this.mark.catch(() => {});
  }

  async run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]> {
    return STEPS[name].run({ ...this.#work, mark: await this.mark }, values);
  }

  async #setMark(kept: Work | undefined): Promise<number | undefined> {
    const source = this.#transaction.source ?? this.#transaction;
    if (unnumbered.has(source)) return undefined;
    const answer = (await this.#send(NEW_CHANGE)) as Inserted;
    const mark = numberOf(answer);
    if (mark === undefined) unnumbered.add(source);
    else if (await isCommitted(mark, answer?.serverStatus, kept)) {
      throw new InvalidArgumentError('transaction', 'not open', 'one that has begun and has not ended');
    }
    return mark;
  }

  async #rows<Row>(query: SqlText): Promise<Row[]> {
    const answer = await this.#send(query);
    if (Array.isArray(answer)) return answer.map(plainRow) as Row[];
    const inserted = numberOf(answer as Inserted);
    return (inserted === undefined ? [] : [{ inserted }]) as Row[];
  }

  async #send(query: SqlText): Promise<unknown> {
    try {
      return await this.#transaction.run(this.#schema.qualify(query.text), boundValues(query));
    } catch (error) {
      throw isUndone(error) ? new StoreFailedError('rejected', UNDONE, { cause: error }) : error;
    }
  }
}

function numberOf(answer: Inserted): number | undefined {
  return Number(answer?.insertId) || undefined;
}

/** Where the library does not pass on the status, another connection is asked whether it sees the mark. */
async function isCommitted(mark: number, status: number | undefined, kept: Work | undefined): Promise<boolean> {
  if (status !== undefined) return (status & IN_TRANSACTION) === 0;
  return kept !== undefined && (await kept.rows(sql`select id from hf.job_change where id = ${mark}`)).length > 0;
}

/** A library may wrap the error of its driver. */
function isUndone(error: unknown): boolean {
  return (
    error instanceof Error && (('errno' in error && error.errno === SUBQUERY_OF_TWO_ROWS) || isUndone(error.cause))
  );
}
