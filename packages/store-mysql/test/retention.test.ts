import mysql from 'mysql2/promise';
import { expect, onTestFinished } from 'vitest';
import type { MysqlPool } from '../src/pool.js';
import { rigTests } from './test-database.js';

const it = rigTests({ session: false, retention: { completed: { count: 2 } } });

it('two processes that sweep at once keep as many jobs as one would', async (rig) => {
  const shared = mysql.createPool({ uri: rig.url });
  onTestFinished(() => shared.end());
  let overtaken = 0;
  const pool: MysqlPool = {
    async getConnection() {
      const connection = await (shared as MysqlPool).getConnection();
      const send = connection.query.bind(connection);
      connection.query = async (query) => {
        if (/select number from \S+ended /.test(query.sql) && overtaken++ === 0) await (await rig.open()).sweepNow();
        return send(query);
      };
      return connection;
    },
  };
  const store = await rig.open({ pool });
  await store.sweepNow();
  await store.enqueue(['a', 'b', 'c', 'd'].map((name) => ({ queue: 'mail', name, payload: '{}' })));
  await store.ack(await store.claim({ queues: ['mail'], limit: 4, leaseMs: 60_000, worker: 'one' }));
  await store.sweepNow();
  expect(overtaken).toBe(1);
  expect((await store.browse({}, { limit: 4 })).rows.map(({ name }) => name)).toEqual(['d', 'c']);
});
