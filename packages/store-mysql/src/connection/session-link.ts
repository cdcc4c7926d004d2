import { hostname } from 'node:os';
import process from 'node:process';
import { StoreFailedError } from '@holdfast/contract';
import {
  callFailure,
  type SessionConnection,
  type SessionLink,
  type SessionListener,
  sessionTimeoutMs,
  withTimeout,
} from '@holdfast/sql-store';
import type { Schema } from '../sql/schema.js';
import { type SqlText, sql } from '../sql/sql-text.js';
import type { Environment, StatementContext } from '../sql/statement-context.js';
import { boundValues, castNumbers } from '../sql/values.js';
import { STATEMENTS } from '../statements/index.js';
import { mysqlErrors } from './database-errors.js';
import type { MysqlPool, MysqlPoolConnection } from './pool.js';

export interface MysqlLinkOptions {
  readonly pool: MysqlPool;
  readonly schema: Schema;
  readonly location: string;
  readonly callTimeoutMs: number;
  readonly environment: Environment;
}

interface SessionHandle {
  readonly connection: MysqlPoolConnection;
  readonly lost: (error?: unknown) => void;
}

/** Seconds to wait for the process lock, which a lost connection holds until the server notices. */
const LOCK_S = 5;
/** Detects a demoted primary, whose locks are invisible on the new one. `read_only` can be a number or a word. */
const PING = sql`select concat(@@read_only) not in ('0', 'OFF') or @@innodb_read_only as is_read_only`;

/** Without its lock, other processes would consider this one crashed. */
function lockHeld(): StoreFailedError {
  return new StoreFailedError('rejected', 'Cannot take the process lock yet: a lost connection still holds it.');
}

/** Opens the session connection, which holds the locks of a process. MySQL has no notifications, so processes poll. */
export class MysqlLink implements SessionLink {
  readonly silenceMs: number;
  readonly #options: MysqlLinkOptions;
  #session: SessionHandle | undefined;

  constructor(options: MysqlLinkOptions) {
    this.silenceMs = sessionTimeoutMs(options.callTimeoutMs);
    this.#options = options;
  }

  /** For queries that must not wait for a pool connection. `undefined` while disconnected. */
  get work(): StatementContext | undefined {
    return this.#session && this.#contextOn(this.#session);
  }

  async connect(processId: number, listener: SessionListener): Promise<SessionConnection> {
    const connection = await this.#options.pool.getConnection();
    const lost = (error?: unknown) => {
      if (this.#session?.connection === connection) this.#session = undefined;
      listener.lost(error);
    };
    connection.on('error', lost);
    connection.on('end', () => lost());
    const session = { connection, lost };
    try {
      const begun = await this.#begin(session, processId);
      this.#session = session;
      return begun;
    } catch (error) {
      connection.destroy();
      throw error;
    }
  }

  async #begin(session: SessionHandle, processId: number): Promise<SessionConnection> {
    const runSql = <Row>(query: SqlText) => this.#runSql<Row>(session, query);
    const { schema, environment } = this.#options;
    // Makes the server close the connection and release its locks after this long without traffic.
    await runSql(sql`set session wait_timeout = ${Math.ceil(this.silenceMs / 1000)}`);
    // A connection from a provided pool keeps the settings of its last user.
    await runSql(sql`set session autocommit = 1`);
    await runSql(sql`set session transaction isolation level read committed`);
    const own = sql`select get_lock(${this.#lock(processId)}, ${LOCK_S}) as got`;
    if (Number((await runSql<{ got: unknown }[]>(own))[0]?.got) !== 1) throw lockHeld();
    const { affectedRows } = await runSql<{ affectedRows: number }>(
      sql`delete from hf.process where is_free_lock(concat(${this.#lock('')}, id)) = 1`,
    );
    // After a reconnect, the process already has a row.
    await runSql(
      sql`replace into hf.process (id, opened_at_ms, host, pid) values (${processId}, ${environment.now}, ${hostname()}, ${process.pid})`,
    );
    const lead = sql`select get_lock(${schema.lock('lead')}, 0) as leads`;
    return {
      lostProcesses: affectedRows,
      queries: {
        run: (name, values) => STATEMENTS[name].run(this.#contextOn(session), values),
      },
      leads: async () => Number((await runSql<{ leads: unknown }[]>(lead))[0]?.leads) === 1,
      ping: async () => {
        const [server] = await runSql<{ is_read_only: number }[]>(PING);
        if (server?.is_read_only) throw new Error('the server has become read-only');
      },
      leave: () => runSql(sql`delete from hf.process where id = ${processId}`),
      end: () => {
        if (this.#session === session) this.#session = undefined;
        session.connection.destroy();
      },
    };
  }

  #contextOn(session: SessionHandle): StatementContext {
    const { location, environment } = this.#options;
    const rows = async <Row>(query: SqlText) => {
      try {
        const result = await this.#runSql<unknown>(session, query);
        return (Array.isArray(result) ? result : []) as Row[];
      } catch (error) {
        throw callFailure(error, 'sent', location, mysqlErrors);
      }
    };
    return { ...environment, rows };
  }

  /** A timeout counts as a lost connection, because later queries would be stuck behind this one. */
  async #runSql<Result>(session: SessionHandle, query: SqlText): Promise<Result> {
    const { schema, callTimeoutMs } = this.#options;
    const text = schema.qualify(query.text);
    const options = { typeCast: castNumbers, rowsAsArray: false, nestTables: false };
    const sent = session.connection.query({ sql: text, values: boundValues(query), ...options });
    try {
      const [result] = await withTimeout(callTimeoutMs, sent);
      return result as Result;
    } catch (error) {
      if (!mysqlErrors.isRefusal(error)) session.lost(error);
      throw error;
    }
  }

  #lock(processId: number | ''): string {
    return this.#options.schema.lock(`of:${processId}`);
  }
}
