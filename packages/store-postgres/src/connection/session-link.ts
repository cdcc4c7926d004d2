import { hostname } from 'node:os';
import process from 'node:process';
import { realTime, SerialQueue } from '@holdfast/contract/internal';
import {
  callFailure,
  type SessionConnection,
  type SessionLink,
  type SessionListener,
  sessionTimeoutMs,
} from '@holdfast/sql-store';
import type { Calls } from '../execution/calls.js';
import { boundValues } from '../sql/bound-values.js';
import { postgresErrors } from './database-errors.js';
import type { PostgresPool, PostgresPoolClient } from './pool.js';
import { sendQuery } from './send-query.js';

export interface PostgresLinkOptions {
  readonly pool: PostgresPool;
  readonly location: string;
  readonly callTimeoutMs: number;
  readonly calls: Calls;
}

/** Detects a demoted primary, whose locks are invisible to processes on the new one. */
const PING = { text: "select current_setting('transaction_read_only') = 'on' as is_read_only" };

const POOL_CHECK_MS = 500;

/** Opens the session connection, which listens for notifications and holds the advisory locks. */
export class PostgresLink implements SessionLink {
  readonly silenceMs: number;
  readonly #options: PostgresLinkOptions;

  constructor(options: PostgresLinkOptions) {
    this.silenceMs = sessionTimeoutMs(options.callTimeoutMs);
    this.#options = options;
  }

  async connect(processId: number, listener: SessionListener): Promise<SessionConnection> {
    const client = await this.#options.pool.connect();
    client.on('error', listener.lost);
    client.on('end', () => listener.lost());
    client.on('notification', ({ payload = '' }) => listener.heard(payload));
    try {
      return this.#endWithPool(await this.#begin(client, processId), listener);
    } catch (error) {
      client.release(true);
      throw error;
    }
  }

  /**
   * `pool.end()` waits for this connection and emits no event. A shutdown hook that awaits it would never return,
   * because the store is closed after that hook.
   */
  #endWithPool(connection: SessionConnection, listener: SessionListener): SessionConnection {
    const lose = (): void => listener.lost(new Error('the application has ended its pool'));
    const timer = realTime.setInterval(() => {
      if (!this.#options.pool.ending) return;
      realTime.clearInterval(timer);
      connection.leave().then(lose, lose);
    }, POOL_CHECK_MS);
    timer.unref();
    return {
      ...connection,
      end() {
        realTime.clearInterval(timer);
        connection.end();
      },
    };
  }

  async #begin(client: PostgresPoolClient, processId: number): Promise<SessionConnection> {
    const { callTimeoutMs, calls } = this.#options;
    const { endWhenSilent, holdProcess, opened, lead, notify, closed } = calls.statements;
    const { channel } = calls;
    // `pg` warns about concurrent queries on one client, and rejects them from version 9.
    const queue = new SerialQueue();
    const runSql = <Row>({ text }: { readonly text: string }, values: unknown[] = []) =>
      queue.take(() => sendQuery<Row>(client, { text, values }, callTimeoutMs));
    await runSql(endWhenSilent, [this.silenceMs]);
    await runSql(holdProcess, [processId]);
    const [row] = await runSql<{ lost: number }>(opened, [processId, hostname(), process.pid]);
    await runSql({ text: `listen ${channel}` });
    return {
      lostProcesses: row?.lost ?? 0,
      queries: { run: (name, values) => queue.take(() => this.#run(client, this.#options.calls.of(name, values))) },
      leads: async () => (await runSql<{ leads: boolean }>(lead))[0]?.leads === true,
      ping: async () => {
        const [server] = await runSql<{ is_read_only: boolean }>(PING);
        if (server?.is_read_only === true) throw new Error('the server has become read-only');
      },
      tell: (message) => runSql(notify, [channel, message]),
      leave: () => runSql(closed, [processId]),
      end: () => client.release(true),
    };
  }

  async #run<Row>(client: PostgresPoolClient, { statement, values }: ReturnType<Calls['of']>): Promise<Row[]> {
    const { callTimeoutMs, location } = this.#options;
    try {
      return await sendQuery(client, { text: statement.text, values: boundValues(values) }, callTimeoutMs);
    } catch (error) {
      throw callFailure(error, 'sent', location, postgresErrors);
    }
  }
}
