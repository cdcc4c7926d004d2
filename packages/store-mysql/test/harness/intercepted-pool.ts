import mysql from 'mysql2/promise';
import { onTestFinished } from 'vitest';
import type { MysqlPool } from '../../src/connection/pool.js';

/** A pool for one test that calls `before` ahead of each statement. */
export function interceptedPool(uri: string, before: (text: string) => unknown): MysqlPool {
  const shared = mysql.createPool({ uri });
  onTestFinished(() => shared.end());
  return {
    async getConnection() {
      const connection = await (shared as MysqlPool).getConnection();
      const send = connection.query.bind(connection);
      connection.query = async (query) => {
        await before(query.sql);
        return send(query);
      };
      return connection;
    },
  };
}
