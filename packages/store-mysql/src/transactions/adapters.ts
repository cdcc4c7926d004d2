import { InvalidArgumentError } from '@holdfast/contract';
import { type CallerTransactions, type CommitCheck, serializeInTransaction } from '@holdfast/sql-store';
import type { Database } from '../connection/database.js';
import type { MysqlLink } from '../connection/session-link.js';
import type { Schema } from '../schema/schema.js';
import { sql } from '../sql/sql-text.js';
import type { Surroundings, Work } from '../sql/step-context.js';
import { CallerQueries, type MysqlTransaction, type MysqlValue } from './caller-queries.js';

export type { MysqlTransaction, MysqlValue };

/** `mysql2/promise`: a connection after `beginTransaction`. */
export interface Mysql2Connection {
  query(text: string, values: MysqlValue[]): Promise<readonly [unknown, ...unknown[]]>;
}

/** @throws InvalidArgumentError where it is given the pool. So does what is done with it while no transaction is open on the connection. */
export function mysqlTransaction(connection: Mysql2Connection): MysqlTransaction {
  // A pool runs each statement wherever it likes: what is stored would stay, whatever becomes of the transaction.
  if ('getConnection' in connection) {
    throw new InvalidArgumentError('connection of mysqlTransaction', 'the pool', CONNECTION);
  }
  return { source: connection, run: async (text, values) => (await connection.query(text, [...values]))[0] };
}

const CONNECTION = 'a connection of the pool (pool.getConnection()) after its beginTransaction';

/** Knex: what `knex.transaction` gives. */
export interface KnexTransaction {
  raw(sql: string, bindings: readonly MysqlValue[]): PromiseLike<readonly [unknown, ...unknown[]]>;
}

export function knexTransaction(transaction: KnexTransaction): MysqlTransaction {
  return { source: transaction, run: async (text, values) => (await transaction.raw(text, values))[0] };
}

/** Kysely: what `db.transaction().execute` gives. */
export interface KyselyTransaction<Query> {
  executeQuery(query: Query): Promise<{ readonly rows: readonly unknown[]; readonly insertId?: bigint | undefined }>;
}

/** @param compiled `CompiledQuery` of kysely */
export function kyselyTransaction<Query>(
  transaction: KyselyTransaction<Query>,
  compiled: { raw(text: string, values: unknown[]): Query },
): MysqlTransaction {
  return {
    source: transaction,
    async run(text, values) {
      const { rows, insertId } = await transaction.executeQuery(compiled.raw(text, [...values]));
      return insertId ? { insertId } : rows;
    },
  };
}

/** Drizzle on `mysql2`: what `db.transaction` gives. */
export interface DrizzleTransaction<Query> {
  execute(query: Query): PromiseLike<unknown>;
}

export interface DrizzleSql<Query, Part> {
  raw(text: string): Part;
  param(value: unknown): Part;
  join(parts: Part[]): Query;
}

/** @param sql That of drizzle-orm. */
export function drizzleTransaction<Query, Part>(
  transaction: DrizzleTransaction<Query>,
  sql: DrizzleSql<Query, Part>,
): MysqlTransaction {
  return {
    source: transaction,
    async run(text, values) {
      const texts = text.split('?');
      const parts = texts.flatMap((part, index) => {
        return index === 0 ? [sql.raw(part)] : [sql.param(values[index - 1]), sql.raw(part)];
      });
      const answer = await transaction.execute(sql.join(parts));
      return Array.isArray(answer) ? answer[0] : answer;
    },
  };
}

/** TypeORM: the manager that `dataSource.transaction` gives, or a query runner. */
export interface TypeormManager {
  query(text: string, values: unknown[]): Promise<unknown>;
}

export function typeormTransaction(manager: TypeormManager): MysqlTransaction {
  return { source: manager, run: (text, values) => manager.query(text, [...values]) };
}

/** Prisma: the client that `prisma.$transaction` gives to its function. */
export interface PrismaTransaction {
  $queryRawUnsafe(text: string, ...values: unknown[]): PromiseLike<unknown>;
}

export function prismaTransaction(transaction: PrismaTransaction): MysqlTransaction {
  return { source: transaction, run: (text, values) => Promise.resolve(transaction.$queryRawUnsafe(text, ...values)) };
}

const ABOUT_CONNECTION = "select connection_id() as id, @@character_set_connection <> 'utf8mb4' as garbles";

/** How the store works in transactions of callers. */
export class MysqlTransactions implements CallerTransactions<MysqlTransaction> {
  readonly #database: Database;
  readonly #schema: Schema;
  readonly #surroundings: Surroundings;
  readonly #link: MysqlLink | undefined;

  constructor(database: Database, schema: Schema, surroundings: Surroundings, link: MysqlLink | undefined) {
    this.#database = database;
    this.#schema = schema;
    this.#surroundings = surroundings;
    this.#link = link;
  }

  /** Every call is several statements, each of which relies on what the one before has left. */
  async inTurn<Answer>(
    transaction: MysqlTransaction,
    _queries: CallerQueries,
    call: () => Promise<Answer>,
  ): Promise<Answer> {
    const [connection] = (await transaction.run(ABOUT_CONNECTION, [])) as { id: unknown; garbles: unknown }[];
    if (Number(connection?.garbles) === 1) {
      const allowed = 'one on a connection whose charset is utf8mb4: any other would garble payloads';
      throw new InvalidArgumentError('transaction', 'in another character set', allowed);
    }
    return serializeInTransaction(transaction, String(connection?.id), call);
  }

  queriesIn(call: 'enqueue' | 'ack', transaction: MysqlTransaction): CallerQueries {
    if (typeof transaction?.run !== 'function') {
      throw new InvalidArgumentError(
        `${call}.transaction`,
        transaction,
        'one that mysqlTransaction or another of these functions made',
      );
    }
    return new CallerQueries(
      transaction,
      this.#schema,
      { ...this.#surroundings, latest: this.#latest },
      this.#link?.work,
    );
  }

  /**
   * What is committed by now, read without a connection of the pool: all of those may be in such transactions. Only where the store keeps no connection, or has
   * lost it, one of the pool is asked for.
   */
  get #latest(): Work {
    return this.#link?.work ?? this.#database.latest;
  }

  /** The server tells nobody else of a transaction, but what it stored is seen when it is committed. That it was rolled back is not seen. */
  async look(queries: CallerQueries, { number }: { readonly number: number }): Promise<CommitCheck> {
    const mark = await queries.mark;
    // A job that was only held or replaced is seen before the commit too.
    const stored = mark === undefined ? sql`hf.job where number = ${number}` : sql`hf.job_change where id = ${mark}`;
    return async () => {
      const rows = await this.#database.ask(sql`select 1 from ${stored}`);
      return rows.length > 0 ? 'committed' : 'open';
    };
  }
}
