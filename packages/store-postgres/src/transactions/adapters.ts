import { InvalidArgumentError } from '@holdfast/contract';
import { type CallerTransactions, type CommitCheck, serializeInTransaction } from '@holdfast/sql-store';
import { knexResponse, readTogether, withoutPlugins } from '@holdfast/sql-store/internal';
import type { Database } from '../connection/database.js';
import type { Calls } from '../execution/calls.js';
import { BEGIN_CALL } from '../statements/session.js';
import { CallerQueries, type PostgresTransaction } from './caller-queries.js';

export type { PostgresTransaction };

/** A `pg` client on which `begin` has run. */
export interface PgClient {
  /** Distinguishes clients when one proxy object stands for many. */
  readonly connection?: object;
  query(text: string, values: unknown[]): Promise<{ rows: unknown[] }>;
  /** Returns `I` outside a transaction. Available since pg 8.17. */
  getTransactionStatus?(): string | null;
}

/**
 * Adapts a `pg` client. Store calls with it are rejected while no transaction is open.
 * @throws InvalidArgumentError if `client` is a pool
 */
export function pgTransaction(client: PgClient): PostgresTransaction {
  // A pool would run each statement on any connection, so the jobs would survive a rollback.
  if ('totalCount' in client)
    throw new InvalidArgumentError('client of pgTransaction', `pgTransaction() received a pool. Pass ${CLIENT}.`);
  const run = async (text: string, values: readonly unknown[]) => {
    const { rows } = await (text.startsWith(BEGIN_CALL) ? beginCall(client, text) : client.query(text, [...values]));
    return rows as object[];
  };
  return { source: client, run };
}

const firstQueries = new WeakMap<object, ReturnType<PgClient['query']>>();

/** A call's first query cannot be queued, and `pg` warns about concurrent queries, so simultaneous calls share it. */
function beginCall(client: PgClient, text: string): ReturnType<PgClient['query']> {
  if (client.getTransactionStatus?.() === 'I') {
    throw new InvalidArgumentError(
      'client of pgTransaction',
      `The client of pgTransaction() has no open transaction. Pass ${CLIENT}.`,
    );
  }
  const { connection = {} } = client;
  const query = firstQueries.get(connection) ?? client.query(text, []).finally(() => firstQueries.delete(connection));
  firstQueries.set(connection, query);
  return query;
}

const CLIENT = "a client from pool.connect() on which query('begin') has completed";

/** The transaction object of `knex.transaction()`. */
export interface KnexTransaction {
  raw(sql: string, bindings: readonly unknown[]): PromiseLike<{ rows: unknown[] }>;
}

const PARAMETER = /\$(\d+)/g;

/** Adapts the transaction that `knex.transaction()` provides. */
export function knexTransaction(transaction: KnexTransaction): PostgresTransaction {
  return {
    source: transaction,
    async run(text, values) {
      // Knex uses positional `?` bindings, so a parameter that appears twice is bound twice.
      const bindings = [...text.matchAll(PARAMETER)].map(([, number]) => values[Number(number) - 1] ?? null);
      return (await knexResponse(transaction.raw(text.replace(PARAMETER, '?'), bindings))).rows as object[];
    },
  };
}

/** The transaction object of Kysely's `db.transaction().execute()`. */
export interface KyselyTransaction<Query> {
  executeQuery(query: Query): Promise<{ readonly rows: readonly unknown[] }>;
}

/**
 * Adapts a Kysely transaction. With MikroORM 7, pass `manager.getTransactionContext()`.
 * @param compiled the `CompiledQuery` export of `kysely`
 */
export function kyselyTransaction<Query>(
  transaction: KyselyTransaction<Query>,
  compiled: { raw(text: string, values: unknown[]): Query },
): PostgresTransaction {
  return {
    source: transaction,
    async run(text, values) {
      return (await withoutPlugins(transaction).executeQuery(compiled.raw(text, [...values])))
        .rows as readonly object[];
    },
  };
}

/** The transaction object of Drizzle's `db.transaction()`, with the `pg` or postgres.js driver. */
export interface DrizzleTransaction<Query> {
  execute(query: Query): PromiseLike<{ readonly rows: readonly unknown[] } | readonly unknown[]>;
}

export interface DrizzleSql<Query, Part> {
  raw(text: string): Part;
  param(value: unknown): Part;
  join(parts: Part[]): Query;
}

/**
 * Adapts the transaction that Drizzle's `db.transaction()` provides.
 * @param sql the `sql` export of `drizzle-orm`
 */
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
      const result = await transaction.execute(sql.join(parts));
      return ('rows' in result ? result.rows : result) as readonly object[];
    },
  };
}

/** The entity manager of TypeORM's `dataSource.transaction()`, or a query runner. */
export interface TypeormManager {
  query(text: string, values: unknown[]): Promise<unknown>;
}

/** Adapts the entity manager of a TypeORM transaction, or a query runner that has started one. */
export function typeormTransaction(manager: TypeormManager): PostgresTransaction {
  return {
    source: manager,
    async run(text, values) {
      const rows = await manager.query(text, [...values]);
      return Array.isArray(rows) ? (rows as object[]) : [];
    },
  };
}

/** The client that `prisma.$transaction()` passes to its callback. */
export interface PrismaTransaction {
  $queryRawUnsafe(text: string, ...values: unknown[]): PromiseLike<unknown>;
}

/** Adapts the client of an interactive transaction in Prisma 7. */
export function prismaTransaction(transaction: PrismaTransaction): PostgresTransaction {
  return {
    source: transaction,
    run: async (text, values) => (await transaction.$queryRawUnsafe(text, ...values)) as object[],
  };
}

/** Runs store calls inside an application's transaction. */
export class PostgresTransactions implements CallerTransactions<PostgresTransaction> {
  readonly #calls: Calls;
  readonly #readStatuses: (id: string) => Promise<{ readonly id: string; readonly status: string | null }[]>;

  constructor(database: Database, calls: Calls) {
    this.#calls = calls;
    this.#readStatuses = readTogether((ids) => database.run(calls.statements.transactionStatuses, [ids]));
  }

  async inTurn<Result>(
    transaction: PostgresTransaction,
    queries: CallerQueries,
    call: (identity: string) => Promise<Result>,
  ): Promise<Result> {
    const { id, identity } = await queries.begun;
    return serializeInTransaction(transaction, id, () => call(identity));
  }

  queriesIn(call: 'enqueue' | 'ack' | 'commit', transaction: PostgresTransaction): CallerQueries {
    if (typeof transaction?.run !== 'function') {
      throw new InvalidArgumentError(
        `${call}.transaction`,
        transaction,
        'the result of pgTransaction() or another transaction adapter',
      );
    }
    return new CallerQueries(transaction, this.#calls);
  }

  /** The commit is polled for, because a NOTIFY inside the transaction would make it take a database-wide lock. */
  async look(queries: CallerQueries): Promise<CommitCheck> {
    const { id } = await queries.begun;
    return async () => {
      const found = (await this.#readStatuses(id)).find((row) => row.id === id);
      if (found?.status === 'committed') return 'committed';
      return found?.status === 'in progress' ? 'open' : 'ended';
    };
  }
}
