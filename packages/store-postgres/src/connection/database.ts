import { HoldfastError } from '@holdfast/contract';
import { callFailure, IdleConnections, type Phase, type TransactionOptions, withRetries } from '@holdfast/sql-store';
import {
  CallProgress,
  ConnectionGate,
  type GateOptions,
  idleTimeoutMs,
  isRetried,
  isServerFull,
  Pipeline,
  type PipelineDriver,
  withoutNewTraces,
} from '@holdfast/sql-store/internal';
import { boundValues } from '../sql/bound-values.js';
import type { Statement } from '../sql/schema.js';
import { isReadOnly, postgresErrors } from './database-errors.js';
import type { PostgresPool, PostgresPoolClient, PostgresQuery } from './pool.js';
import { canBatch, sendBatch } from './query-batch.js';
import { sendQuery } from './send-query.js';

/** Runs SQL, either in autocommit mode or inside one transaction. */
export interface Queries {
  run<Row>(statement: Statement | { readonly text: string }, values?: readonly unknown[]): Promise<Row[]>;
}

/** See `Pipeline`. */
export interface TransactionQueries extends Queries {
  defer(...call: Parameters<Queries['run']>): void;
  commit(): void;
}

interface BoundStatement {
  readonly statement: Statement | { readonly text: string };
  readonly values: readonly unknown[];
}

interface PipelinedQuery extends PostgresQuery {
  /** The text may consist of several statements, which a batch cannot carry. */
  readonly isScript?: boolean;
}

export interface DatabaseOptions extends GateOptions {
  readonly pool: PostgresPool;
  readonly location: string;
  readonly prepare: boolean;
  readonly callTimeoutMs: number;
  /** Called after each call, with the error if the database was unreachable. */
  readonly reached: (error: unknown) => void;
}

/**
 * A lost connection both fails the pending call and emits `error`, which would crash the process without a listener.
 */
const ignore = () => {};

/** Wraps a pool with type parsing, timeouts, deadlock retries and error classification. */
export class Database implements Queries {
  readonly location: string;
  readonly #options: DatabaseOptions;
  readonly #connections: IdleConnections<PostgresPoolClient>;
  readonly #gate: ConnectionGate;
  #canBatch = true;

  constructor(options: DatabaseOptions) {
    this.#options = options;
    this.location = options.location;
    this.#gate = new ConnectionGate(options);
    this.#connections = new IdleConnections({
      take: () => taken(options.pool),
      sameOf: (client) => client,
      ask: (client) => this.#send(client, { text: 'select 1' }),
      close: (client) => client.release(true),
    });
  }

  /** Returns a database on the same pool that waits this long for each response. */
  withCallTimeout(callTimeoutMs: number): Database {
    return new Database({ ...this.#options, callTimeoutMs });
  }

  /** Runs one statement in autocommit mode. */
  run<Row>(statement: Statement | { readonly text: string }, values: readonly unknown[] = []): Promise<Row[]> {
    return this.#withRetries(() =>
      this.#connected('sent', 0, (client) => this.#send<Row>(client, this.#queryOf(statement, values))),
    );
  }

  /**
   * Runs statements in one round trip and one commit, and returns the rows of each. A connection that cannot send
   * batches runs only the first.
   */
  runTogether(...calls: readonly BoundStatement[]) {
    const queries = calls.map(({ statement, values }) => this.#queryOf(statement, values));
    const send = async (client: PostgresPoolClient) =>
      canBatch(client)
        ? sendBatch(client, queries, this.#options.callTimeoutMs)
        : [await this.#send(client, queries[0]!)];
    return this.#withRetries(() => this.#connected('sent', 0, send)) as Promise<object[][]>;
  }

  /**
   * Commits `call` and then runs `next` in a transaction of its own, in one round trip. The result neither waits for
   * `next` nor fails with it. A connection that cannot send batches runs only `call`.
   * @param ended is called last, with whether `next` succeeded
   * @returns `undefined` once the pool is known to have such connections
   */
  runBefore(call: BoundStatement, next: BoundStatement, ended: (hasRun: boolean) => void) {
    if (!this.#canBatch) return undefined;
    return new Promise<object[]>((resolve, reject) => {
      let isCommitted = false;
      const committed = (rows: unknown) => {
        isCommitted = true;
        resolve(rows as object[]);
      };
      const send = async (client: PostgresPoolClient) => {
        // The retry after a deadlock in `next` must not repeat `call`.
        if (isCommitted) return false;
        const query = this.#queryOf(call.statement, call.values);
        this.#canBatch = canBatch(client);
        if (!this.#canBatch) {
          committed(await this.#send(client, query));
          return false;
        }
        const queries = [{ text: 'begin' }, query, { text: 'commit' }, this.#queryOf(next.statement, next.values)];
        try {
          await sendBatch(client, queries, this.#options.callTimeoutMs, ([, rows]) => committed(rows));
          return true;
        } catch (error) {
          if (!isCommitted && !isLost(error)) await this.#send(client, { text: 'rollback' });
          throw error;
        }
      };
      void this.#withRetries(() => this.#connected('sent', 0, send))
        .catch(reject)
        .then((hasRun) => ended(hasRun === true));
    });
  }

  /** Runs `work` in a transaction, which is rolled back if it throws. An `idleMsMax` of 0 means no limit. */
  transaction<Result>(
    work: (queries: TransactionQueries) => Promise<Result>,
    options?: TransactionOptions,
  ): Promise<Result> {
    const idleMs = options?.idleMsMax ?? idleTimeoutMs(this.#options.callTimeoutMs);
    return this.#withRetries(() =>
      this.#connected('open', idleMs, async (client, progress) => {
        const pipeline = new Pipeline(this.#driverOn(client, idleMs), progress);
        const queries: TransactionQueries = {
          run: (statement, values) => pipeline.run(this.#queryOf(statement, values)),
          defer: (statement, values) => pipeline.defer(this.#queryOf(statement, values)),
          commit: () => pipeline.commit(),
        };
        try {
          return await pipeline.complete(() => work(queries));
        } catch (error) {
          // A lost connection is closed instead, which makes the server roll back.
          if (!isLost(error)) await this.#send(client, { text: 'rollback' });
          throw error;
        }
      }),
    );
  }

  beginClosing(): void {
    this.#gate.beginClosing();
  }

  idle(): Promise<void> {
    return this.#gate.idle();
  }

  #driverOn(client: PostgresPoolClient, idleMs: number): PipelineDriver<PipelinedQuery> {
    const isBatching = canBatch(client);
    const begin = beginWith(idleMs);
    return {
      begin: (isBatching ? begin : [begin.join('; ')]).map((text) => ({ text })),
      commit: { text: 'commit' },
      // The protocol does not limit the size of a batch.
      bytesOf: ({ isScript }) => (isBatching && !isScript ? 0 : Number.POSITIVE_INFINITY),
      send: async (queries) =>
        queries.length === 1
          ? [await this.#send(client, queries[0]!)]
          : sendBatch(client, queries, this.#options.callTimeoutMs),
      isUncommitted: postgresErrors.isRefusal,
    };
  }

  #queryOf(statement: Statement | { readonly text: string }, values: readonly unknown[] = []): PipelinedQuery {
    const query = { text: statement.text, values: boundValues(values) };
    if (!('name' in statement)) return { ...query, isScript: values.length === 0 };
    return this.#options.prepare ? { ...query, name: statement.name } : query;
  }

  #send<Row>(client: PostgresPoolClient, query: PostgresQuery): Promise<Row[]> {
    return sendQuery(client, query, this.#options.callTimeoutMs);
  }

  async #connected<Result>(
    phase: Phase,
    idleMs: number,
    work: (client: PostgresPoolClient, progress: CallProgress) => Promise<Result>,
  ): Promise<Result> {
    const { location, reached, callTimeoutMs } = this.#options;
    let client: PostgresPoolClient;
    try {
      client = await this.#connections.take();
    } catch (error) {
      if (!isServerFull(error)) reached(error);
      throw callFailure(error, 'unsent', location, postgresErrors);
    }
    const ping = () => this.#send(client, { text: 'select 1' });
    const progress = new CallProgress(phase, { idleMs, callTimeoutMs, ping, isLost });
    try {
      const result = await work(client, progress);
      this.#connections.used(client);
      client.off('error', ignore);
      client.release();
      reached(undefined);
      return result;
    } catch (error) {
      const failure = isRetried(error, postgresErrors)
        ? error
        : callFailure(error, progress.phase, location, postgresErrors);
      const lost = isLost(error);
      if (!lost) client.off('error', ignore);
      client.release(lost);
      reached(lost ? error : undefined);
      throw failure;
    }
  }

  #withRetries<Result>(call: () => Promise<Result>): Promise<Result> {
    return withRetries(() => this.#gate.run(() => withoutNewTraces(call)), this.location, postgresErrors);
  }
}

/** The settings are local to the transaction, so they pass through a pooler and never affect the application. */
function beginWith(idleMs: number): string[] {
  const begin = ['begin isolation level read committed', `set local idle_in_transaction_session_timeout = ${idleMs}`];
  // A server that waits to send a large result is not idle. Systems other than Linux would log an error each time.
  const whileSending = `select set_config('tcp_user_timeout', '${idleMs}', true) where version() like '%linux%'`;
  return idleMs === 0 ? begin : [...begin, whileSending];
}

async function taken(pool: PostgresPool): Promise<PostgresPoolClient> {
  const client = await pool.connect();
  client.on('error', ignore);
  return client;
}

/** Whether the connection is unusable after this error. A statement that the server rejected leaves it usable. */
function isLost(error: unknown): boolean {
  // After a failover only a new connection finds the new primary.
  if (isReadOnly(error)) return true;
  return !(error instanceof HoldfastError || postgresErrors.isRepeatable(error) || postgresErrors.isRefusal(error));
}
