import type { MysqlPool, MysqlPoolConnection } from '../../src/connection/pool.js';

/**
 * A fake server that returns `lock` for lock queries and no rows for others. While `isSilent` is set it never responds,
 * like a network that drops packets.
 */
export class SilentServer implements MysqlPool {
  isSilent = false;
  readOnly: 0 | 1 = 0;
  /** The result of `get_lock`: 1 if granted, 0 if another connection holds it. */
  lock: 0 | 1 | null = 1;
  readonly sent: string[] = [];
  /** The number of closed connections. */
  closed = 0;
  #kept = {};

  /** Returns a new wrapper of the same connection, as `mysql2/promise` does. */
  async getConnection(): Promise<MysqlPoolConnection> {
    return {
      connection: this.#kept,
      query: ({ sql }) => {
        this.sent.push(sql);
        if (this.isSilent) return new Promise<never>(() => {});
        if (sql.includes('@@read_only')) return Promise.resolve([[{ is_read_only: this.readOnly }]]);
        return Promise.resolve([sql.includes('get_lock') ? [{ got: this.lock, leads: this.lock }] : []]);
      },
      release: () => {},
      destroy: () => {
        this.closed++;
        this.#kept = {};
      },
      on: () => {},
      off: () => {},
    };
  }
}
