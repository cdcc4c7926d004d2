import { StoreFailedError } from '@holdfast/contract';
import type { Queries, StatementName, Statements } from '@holdfast/sql-store';
import { boundValues } from '../encoding/bound-values.js';
import { givenText } from '../encoding/stored-text.js';
import type { Calls } from '../execution/calls.js';
import { STILL_OPEN } from '../sql/fragments.js';
import { areStored, LOCK_NAMES_OF_CALLER } from '../sql/keys-and-requests.js';
import { inSchema } from '../sql/schema.js';
import { CALL_STATUS, isMarked, TRANSACTION } from '../sql/session.js';

/**
 * A transaction of the caller's, in which the store runs statements of its own. It must be in the database of the store, whose tables are named
 * with their schema. `pgTransaction` and the functions for other libraries make it from what your library gives you.
 */
export interface PostgresTransaction {
  /** The object of your library, by which calls in the same transaction are recognised. Default: this object. */
  readonly source?: object;
  run(text: string, values: readonly unknown[]): Promise<readonly object[]>;
}

interface Begun {
  /** Of the outermost transaction. */
  readonly id: string;
  readonly mark: string;
}

interface StoredJob {
  readonly queue_id: number;
  readonly number: number;
  /** Of a replacement: its row is there also when that is undone. */
  readonly at_ms?: number;
}

const ISOLATION = "select current_setting('transaction_isolation') as level";
const NOT_OPEN =
  'The transaction had not begun, or ended while this call was under way. Nothing of the call is stored.';
const HALF_COMMITTED =
  'The transaction was committed while this call was under way, and perhaps a part of the call with it. Await the call before you commit.';
const UNDONE_BESIDE =
  'A rollback to a savepoint has undone what this call stored, or a part of it. Roll back, and run no nested transaction while a call is under way.';

/** Columns of whole numbers, which drivers give as texts because there are larger ones. */
const NUMBERS: ReadonlySet<string> = new Set(['number', 'token', 'queue_id', 'waits_ms', 'at_ms']);
const STORING: ReadonlySet<StatementName> = new Set(['enqueue', 'enqueueKeyed', 'replace']);
const STORED_COLUMNS = ['queue_id', 'number', 'at_ms'] as const;

/** For one call of the store. The caller may end the transaction between any two statements: see `STILL_OPEN`. */
export class CallerQueries implements Queries {
  /** Asked for before the call waits for anything, so that it is ahead of a rollback. */
  readonly begun: Promise<Begun>;
  readonly #transaction: PostgresTransaction;
  readonly #calls: Calls;
  /** One job of each statement that has stored some. */
  readonly #stored: StoredJob[] = [];

  constructor(transaction: PostgresTransaction, calls: Calls) {
    this.#transaction = transaction;
    this.#calls = calls;
    this.begun = this.#begin();
  }

  async run<Name extends StatementName>(name: Name, values: Statements[Name]['values']) {
    if (name === 'keyHolders') await this.#checkSight();
    const call = this.#calls.of(name, values);
    const text = name === 'lockNames' ? LOCK_NAMES_OF_CALLER : call.statement.text;
    const rows = await this.#whileOpen(name, text, boundValues(call.values));
    const given: object[] = rows.map((row) => Object.fromEntries(Object.entries(row).map(givenColumn)));
    if (STORING.has(name) && given.length > 0) this.#stored.push(given[0] as StoredJob);
    return (call.read === undefined ? given : call.read(given)) as Statements[Name]['row'][];
  }

  async #begin(): Promise<Begun> {
    const [row] = (await this.#transaction.run(TRANSACTION, [])) as Begun[];
    if (row === undefined)
      throw new StoreFailedError('rejected', 'The run function of the transaction answers no rows.');
    return row;
  }

  async #whileOpen(name: StatementName, text: string, values: readonly unknown[]): Promise<readonly object[]> {
    if (!text.includes(STILL_OPEN)) return this.#transaction.run(text, values);
    const begun = await this.begun;
    const all = [...values, begun.mark];
    const keepsJobs = name === 'keepRequest' && this.#stored.length > 0;
    const guard = keepsJobs ? this.#requestGuard(all, begun) : isMarked(all.length);
    const rows = await this.#transaction.run(text.split(STILL_OPEN).join(guard), all);
    if (rows.length > 0) return rows;
    await this.#checkOpen(begun);
    if (keepsJobs) throw new StoreFailedError(this.#stored.length > 1 ? 'unknown' : 'rejected', UNDONE_BESIDE);
    return rows;
  }

  /**
   * Jobs that were committed a moment too early keep their request id, or a repeated call would store them again. Jobs that a rollback to a savepoint
   * has undone do not, or it would store none.
   * @param values end with the mark; those of the guard are added
   */
  #requestGuard(values: unknown[], { id }: Begun): string {
    const mark = values.length;
    const columns = STORED_COLUMNS.map((column) => this.#stored.map((job) => job[column] ?? 0));
    values.push(id, ...boundValues(columns));
    const isCommitted = `pg_xact_status($${mark + 1}::text::xid8) = 'committed'`;
    return `(${isMarked(mark)} or ${isCommitted}) and ${inSchema(areStored(mark + 2), this.#calls.schema)}`;
  }

  async #checkOpen({ id, mark }: Begun): Promise<void> {
    const [row] = (await this.#transaction.run(CALL_STATUS, [id, mark])) as { status: string; is_open: boolean }[];
    if (row?.is_open) return;
    if (this.#stored.length > 0 && row?.status === 'committed') throw new StoreFailedError('unknown', HALF_COMMITTED);
    throw new StoreFailedError('rejected', NOT_OPEN);
  }

  /** Under a higher level the transaction would not see who has taken a key since it began, and there would be two jobs of one key. */
  async #checkSight(): Promise<void> {
    const [row] = (await this.#transaction.run(ISOLATION, [])) as { readonly level?: string }[];
    if (row?.level === undefined || row.level.startsWith('read ')) return;
    const problem = `The transaction's isolation level is ${row.level}, in which it does not see who has taken a dedupe key since it began.`;
    throw new StoreFailedError('rejected', `${problem} Begin it as READ COMMITTED.`);
  }
}

function givenColumn([column, value]: [string, unknown]): [string, unknown] {
  if (NUMBERS.has(column) && value !== null) return [column, Number(value)];
  return [column, typeof value === 'string' ? givenText(value) : value];
}
