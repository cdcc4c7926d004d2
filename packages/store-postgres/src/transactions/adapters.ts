import { InvalidArgumentError } from '@holdfast/contract';
import { type CallerTransactions, type CommitCheck, serializeInTransaction } from '@holdfast/sql-store';
import type { Database } from '../connection/database.js';
import type { Calls } from '../execution/calls.js';
import { TRANSACTION } from '../sql/session.js';
import { CallerQueries, type PostgresTransaction } from './caller-queries.js';

export type { PostgresTransaction };

/** `pg`: a client after `begin`. */
export interface PgClient {
  /** Tells clients apart where one proxy stands for many. */
  readonly connection?: object;
  query(text: string, values: unknown[]): Promise<{ rows: unknown[] }>;
  /** `I` outside of every transaction. Clients of pg tell it since its version 8.17. */
  getTransactionStatus?(): string | null;
}

/** @throws InvalidArgumentError where it is given the pool. So does what is done with it while no transaction is open on the client. */
export function pgTransaction(client: PgClient): PostgresTransaction {
  // A pool runs each statement wherever it likes: what is stored would stay, whatever becomes of the transaction.
  if ('totalCount' in client) throw new InvalidArgumentError('client of pgTransaction', 'the pool', CLIENT);
  const run = async (text: string, values: readonly unknown[]) => {
    const { rows } = await (text === TRANSACTION ? askForId(client) : client.query(text, [...values]));
    return rows as object[];
  };
  return { source: client, run };
}

const idQueries = new WeakMap<object, ReturnType<PgClient['query']>>();

/** The first query of a call cannot wait for its turn, and pg warns of queries that pile up. So calls that begin together share it. */
function askForId(client: PgClient): ReturnType<PgClient['query']> {
  if (client.getTransactionStatus?.() === 'I') {
    throw new InvalidArgumentError('client of pgTransaction', 'in no transaction', CLIENT);
  }
  const { connection = {} } = client;
  const query = idQueries.get(connection) ?? client.query(TRANSACTION, []).finally(() => idQueries.delete(connection));
  idQueries.set(connection, query);
  return query;
}

const CLIENT = "a client of the pool (pool.connect()) on which query('begin') was awaited";

/** Knex: what `knex.transaction` gives. */
export interface KnexTransaction {
  raw(sql: string, bindings: readonly unknown[]): PromiseLike<{ rows: unknown[] }>;
}

const PARAMETER = /\$(\d+)/g;

export function knexTransaction(transaction: KnexTransaction): PostgresTransaction {
  return {
    source: transaction,
    async run(text, values) {
      // Knex counts question marks, so a value that stands twice is given twice.
      const bindings = [...text.matchAll(PARAMETER)].map(([, number]) => values[Number(number) - 1] ?? null);
      return (await transaction.raw(text.replace(PARAMETER, '?'), bindings)).rows as object[];
    },
  };
}

/** Kysely: what `db.transaction().execute` gives. */
export interface KyselyTransaction<Query> {
  executeQuery(query: Query): Promise<{ readonly rows: readonly unknown[] }>;
}

/** @param compiled `CompiledQuery` of kysely */
export function kyselyTransaction<Query>(
  transaction: KyselyTransaction<Query>,
  compiled: { raw(text: string, values: unknown[]): Query },
): PostgresTransaction {
  return {
    source: transaction,
    async run(text, values) {
      return (await transaction.executeQuery(compiled.raw(text, [...values]))).rows as readonly object[];
    },
  };
}

/** Drizzle on `pg`: what `db.transaction` gives. */
export interface DrizzleTransaction<Query> {
  execute(query: Query): PromiseLike<{ readonly rows: readonly unknown[] }>;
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
): PostgresTransaction {
  return {
    source: transaction,
    async run(text, values) {
      const parts = text.split(/(\$\d+)/).map((part) => {
        return part.startsWith('$') ? sql.param(values[Number(part.slice(1)) - 1]) : sql.raw(part);
      });
      return (await transaction.execute(sql.join(parts))).rows as readonly object[];
    },
  };
}

/** TypeORM: the manager that `dataSource.transaction` gives, or a query runner. */
export interface TypeormManager {
  query(text: string, values: unknown[]): Promise<unknown>;
}

export function typeormTransaction(manager: TypeormManager): PostgresTransaction {
  return {
    source: manager,
    async run(text, values) {
      const rows = await manager.query(text, [...values]);
      return Array.isArray(rows) ? (rows as object[]) : [];
    },
  };
}

/** Prisma: the client that `prisma.$transaction` gives to its function. */
export interface PrismaTransaction {
  $queryRawUnsafe(text: string, ...values: unknown[]): PromiseLike<unknown>;
}

export function prismaTransaction(transaction: PrismaTransaction): PostgresTransaction {
  return {
    source: transaction,
    run: async (text, values) => (await transaction.$queryRawUnsafe(text, ...values)) as object[],
  };
}

/** How the store works in transactions of callers. */
export class PostgresTransactions implements CallerTransactions<PostgresTransaction> {
  readonly #database: Database;
  readonly #calls: Calls;

  constructor(database: Database, calls: Calls) {
    this.#database = database;
    this.#calls = calls;
  }

  async inTurn<Answer>(
    transaction: PostgresTransaction,
    queries: CallerQueries,
    call: () => Promise<Answer>,
  ): Promise<Answer> {
    return serializeInTransaction(transaction, (await queries.begun).id, call);
  }

  queriesIn(call: 'enqueue' | 'ack', transaction: PostgresTransaction): CallerQueries {
    if (typeof transaction?.run !== 'function') {
      throw new InvalidArgumentError(
        `${call}.transaction`,
        transaction,
        'one that pgTransaction or another of these functions made',
      );
    }
    return new CallerQueries(transaction, this.#calls);
  }

  /** Nothing is notified in the transaction itself: its commit would take a lock of the whole database. */
  async look(queries: CallerQueries): Promise<CommitCheck> {
    const { transactionStatus } = this.#calls.statements;
    const { id } = await queries.begun;
    return async () => {
      const [found] = await this.#database.run<{ status: string | null }>(transactionStatus, [id]);
      if (found?.status === 'committed') return 'committed';
      return found?.status === 'in progress' ? 'open' : 'ended';
    };
  }
}
