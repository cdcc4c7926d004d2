import { InvalidArgumentError, StoreFailedError } from '@holdfast/contract';
import type { Queries, StatementName, Statements } from '@holdfast/sql-store';
import { callerRows } from '@holdfast/sql-store/internal';
import { IN_TRANSACTION } from '../connection/pool.js';
import type { Schema } from '../sql/schema.js';
import { type SqlText, sql } from '../sql/sql-text.js';
import { insertionIn, NEW_CHANGE, ROLLED_BACK, type StatementContext } from '../sql/statement-context.js';
import { boundValues, withHexStrings } from '../sql/values.js';
import { STATEMENTS } from '../statements/index.js';
import { SERVER_IDENTITY } from '../statements/session.js';
import { findMark } from './find-mark.js';

/** A value for a `?` placeholder. */
export type MysqlValue = string | number | Buffer | null;

/**
 * An application's transaction in which the store can run statements. It must be on the store's server; table names are
 * qualified with their database. Create one with `mysqlTransaction` or the adapter for your library.
 *
 * You can keep your library's settings, such as Kysely's `CamelCasePlugin`, Knex's `postProcessResponse` or a parser
 * for big integers. If a setting removes a column from the store's results or makes it unreadable, the call fails with
 * an error that names the column.
 */
export interface MysqlTransaction {
  /**
   * Your library's transaction object, by which the store recognizes calls that share a transaction. If you write an
   * adapter without it, pass the same adapter to all of those calls.
   * @defaultValue This object
   */
  readonly source?: object;
  /**
   * Runs SQL with `?` placeholders.
   * @returns the rows, or for an insert an object with `insertId` if the library provides it
   */
  run(text: string, values: readonly MysqlValue[]): Promise<unknown>;
}

type CallerContext = StatementContext & { readonly latest: StatementContext };

/** The result of an insert, as far as the library passes it on. */
type Inserted = { readonly serverStatus?: number } | null | undefined;

/** The server error that `unlessRolledBack` provokes. Prisma passes on its number only in the message. */
const SUBQUERY_OF_TWO_ROWS = { errno: 1242, inPrisma: 'Code: `1242`' };
/** Error 1020. Not every library passes on its number. */
const SNAPSHOT_CONFLICT = 'Record has changed since last read';
const USE_READ_COMMITTED =
  'Run this transaction at the isolation level READ COMMITTED. At higher levels, MariaDB 11.6.2 and later ' +
  '(innodb_snapshot_isolation) roll it back when a job that it changes has changed since its first read.';

const ABOUT_CONNECTION = sql`
  select connection_id() as id, @@character_set_connection = 'utf8mb4' as is_utf8,
    char_length(${'\\'}) = 1 as is_escaped, ${SERVER_IDENTITY} as identity`;

interface Connection {
  /** The server's id for the connection. */
  readonly id: string;
  readonly is_utf8: boolean;
  readonly is_escaped: boolean;
  readonly identity: string;
}

/** Sources that report no `insertId`. Their calls insert a mark only in their turn, and then search for it. */
const unnumbered = new WeakSet<object>();

/** Runs one store call in the application's transaction. */
export class CallerQueries implements Queries {
  /**
   * See `StatementContext.mark`. It is inserted before the call awaits anything, so that it is ahead of any rollback.
   * It is `undefined` if the library reports no insert ids.
   */
  readonly mark: Promise<number | undefined>;
  readonly #transaction: MysqlTransaction;
  readonly #schema: Schema;
  readonly #context: CallerContext;
  #guarded: Promise<StatementContext> | undefined;
  /** Whether the server understands the driver's escapes. With `NO_BACKSLASH_ESCAPES`, it may not. */
  #isEscaped = true;

  /** @param session the store's session connection, if it has one */
  constructor(
    transaction: MysqlTransaction,
    schema: Schema,
    context: Omit<CallerContext, 'rows'>,
    session: StatementContext | undefined,
  ) {
    this.#transaction = transaction;
    this.#schema = schema;
    this.#context = { ...context, rows: (query) => this.#rows(query) };
    this.mark = this.#setMark(session);
    // Avoids an unhandled rejection. The first statement reports the error.
    this.mark.catch(() => {});
  }

  async run<Name extends StatementName>(
    name: Name,
    values: Statements[Name]['values'],
  ): Promise<readonly Statements[Name]['row'][]> {
    this.#guarded ??= this.#guard();
    return STATEMENTS[name].run(await this.#guarded, values);
  }

  /** Must precede `run`. */
  async checkConnection(): Promise<Connection> {
    const [connection] = await this.#rows<Connection>(ABOUT_CONNECTION);
    if (connection === undefined) {
      const problem = "The transaction's run() function returned no rows. It must return the rows of the query.";
      throw new StoreFailedError('rejected', problem);
    }
    if (!connection.is_utf8) {
      throw new InvalidArgumentError(
        'transaction',
        'The connection of the transaction has a character set that corrupts payloads. Set its charset to utf8mb4.',
      );
    }
    this.#isEscaped = connection.is_escaped;
    return connection;
  }

  /** Prisma rejects new statements after a rollback, but one that its driver is still preparing would autocommit. */
  async #guard(): Promise<StatementContext> {
    const mark = await this.mark;
    if (mark !== undefined) return { ...this.#context, mark };
    await this.#send(NEW_CHANGE);
    return { ...this.#context, mark: await findMark(this.#context, this.#context.latest), lacksInsertIds: true };
  }

  async #setMark(session: StatementContext | undefined): Promise<number | undefined> {
    const source = this.#transaction.source ?? this.#transaction;
    if (unnumbered.has(source)) return undefined;
    const result = (await this.#send(NEW_CHANGE)) as Inserted;
    const mark = insertionIn(result)[0]?.inserted;
    if (mark === undefined) unnumbered.add(source);
    else if (await isCommitted(mark, result?.serverStatus, session)) {
      throw new InvalidArgumentError(
        'transaction',
        'The transaction is not open. Pass one that has begun and has not been committed or rolled back.',
      );
    }
    return mark;
  }

  async #rows<Row>(query: SqlText): Promise<Row[]> {
    const result = await this.#send(this.#isEscaped ? query : withHexStrings(query));
    return /^\s*(insert|update|delete|set statement)\b/.test(query.text)
      ? (insertionIn(result) as Row[])
      : callerRows(query.text, result);
  }

  async #send(query: SqlText): Promise<unknown> {
    try {
      return await this.#transaction.run(this.#schema.qualify(query.text), boundValues(query));
    } catch (error) {
      if (isRolledBack(error)) throw new StoreFailedError('rejected', ROLLED_BACK, { cause: error });
      // The error stays the library's own, because applications retry their transactions by its code.
      if (error instanceof Error && error.message.includes(SNAPSHOT_CONFLICT))
        Reflect.set(error, 'message', `${error.message}. ${USE_READ_COMMITTED}`);
      throw error;
    }
  }
}

/** If the library hides the server status, the session connection checks whether the mark is already visible. */
async function isCommitted(
  mark: number,
  status: number | undefined,
  session: StatementContext | undefined,
): Promise<boolean> {
  if (status !== undefined) return (status & IN_TRANSACTION) === 0;
  return session !== undefined && (await session.rows(sql`select id from hf.job_change where id = ${mark}`)).length > 0;
}

/** A library may wrap the error of its driver. */
function isRolledBack(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const { errno, inPrisma } = SUBQUERY_OF_TWO_ROWS;
  return ('errno' in error && error.errno === errno) || error.message.includes(inPrisma) || isRolledBack(error.cause);
}
