import { StoreOpenError } from '@holdfast/contract';
import { exerciseConnection } from '@holdfast/store-tests/suites';
import mysql from 'mysql2/promise';
import { describe, expect, it } from 'vitest';
import { type MysqlTransaction, mysqlStore, openMysqlStore } from '../../src/index.js';
import { databaseTests, type MysqlHarness } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

describe('an unusable database', () => {
  it('reports a missing URL only when the store is opened', async () => {
    const source = mysqlStore({ connectionString: process.env.HOLDFAST_TEST_NOT_SET });
    expect(source.location).toBe('a MySQL database');
    await expect(source.open()).rejects.toThrow(
      /connectionString must be .* received undefined.*Is the environment variable set\?/,
    );
  });

  it('names an unreachable server in the error, without the password', async () => {
    const opened = openMysqlStore({ connectionString: 'mysql://nobody:secret@127.0.0.1:1/none' });
    await expect(opened).rejects.toThrow(StoreOpenError);
    await expect(opened).rejects.toThrow(/127\.0\.0\.1:1\/none.*ECONNREFUSED/);
    await expect(opened).rejects.not.toThrow(/secret/);
  });

  it('rejects invalid connection options without revealing the password', async () => {
    await expect(openMysqlStore({ connectionString: 'nowhere' })).rejects.toThrow(/mysql:\/\//);
    const opened = openMysqlStore({ connectionString: 'mysql://app:se#cret/s@db/app' });
    await expect(opened).rejects.toThrow(/In the password, write # as %23/);
    await expect(opened).rejects.not.toThrow(/cret/);
    await expect(openMysqlStore({})).rejects.toThrow(/exactly one/);
    const schema = 'a`b';
    await expect(openMysqlStore({ connectionString: 'mysql://root@127.0.0.1/', schema })).rejects.toThrow(/schema/);
  });
});

const databaseTest = databaseTests();

exerciseConnection<MysqlTransaction, MysqlHarness>(databaseTest, {
  port: 3306,
  notifies: false,
  async endSession(harness) {
    const [holder] = await harness.query<{ id: number }>(
      `select is_used_lock(concat('hf:${harness.schema}:of:', id)) as id from ${harness.schema}.process`,
    );
    await harness.query(`kill ${holder?.id}`);
  },
  async hold(harness) {
    const holder = await mysql.createConnection({ uri: harness.url });
    await holder.beginTransaction();
    await holder.query(`select * from ${harness.schema}.name_lock for update`);
    // Every row is locked, so a statement that has started must wait. `innodb_trx` cannot show this reliably: it is
    // a server-wide cache, which stays stale while any client keeps reading it.
    const text = 'select 1 from information_schema.processlist where info like ? and id <> connection_id()';
    const lock = `%insert into \`${harness.schema}\`.key_lock %`;
    const release = async () => {
      await holder.rollback();
      await holder.end();
    };
    return { waiting: async () => (await harness.query(text, [lock])).length, release };
  },
});

databaseTest("works with a provided pool's settings, and leaves the pool open", async (harness) => {
  const pool = mysql.createPool({
    uri: harness.url,
    connectionLimit: 3,
    supportBigNumbers: true,
    bigNumberStrings: true,
    dateStrings: true,
    rowsAsArray: true,
    typeCast: (field, next) => (field.type === 'TINY' ? field.string() === '1' : next()),
  });
  try {
    const store = await harness.open({ pool });
    await store.enqueue([
      { ...JOB, dedupe: { key: 'k' } },
      { ...JOB, delayMs: 60_000 },
    ]);
    const [job] = await store.claim(CLAIM);
    expect(job).toMatchObject({ attempt: 1, payload: '{}' });
    expect(await store.ack([{ id: job?.id ?? '', token: job?.token ?? '' }])).toEqual(['ok']);
    expect((await store.queues())[0]?.counts).toMatchObject({ scheduled: 1, completed: 1, leased: 0 });
    expect((await store.enqueue([{ ...JOB, dedupe: { key: 'k' } }]))[0]?.outcome).toBe('created');
    await store.close();
    expect((await pool.query('select 1'))[0]).toHaveLength(1);
  } finally {
    await pool.end();
  }
});

databaseTest('rejects a provided pool of one connection unless session is false', async (harness) => {
  const pool = mysql.createPool({ uri: harness.url, connectionLimit: 1 });
  try {
    await expect(harness.open({ pool })).rejects.toThrow(
      /pool\.connectionLimit must be at least 2, but received 1.*session: false/,
    );
    const store = await harness.open({ pool, session: false });
    expect(await store.enqueue([JOB])).toHaveLength(1);
    await store.close();
  } finally {
    await pool.end();
  }
});

databaseTest('replaces a connection that has become read-only', async (harness) => {
  const pool = mysql.createPool({ uri: harness.url, connectionLimit: 1 });
  try {
    const store = await harness.open({ pool, session: false });
    await store.sweepNow();
    await pool.query('set session transaction read only');
    await expect(store.enqueue([JOB])).rejects.toMatchObject({ outcome: 'rejected' });
    expect(await store.enqueue([JOB])).toHaveLength(1);
    await store.close();
  } finally {
    await pool.end();
  }
});

databaseTest('times out on an exhausted pool, and releases a connection that arrives late', async (harness) => {
  await (await harness.open()).close();
  const pool = mysql.createPool({ uri: harness.url, connectionLimit: 1 });
  const store = await harness.open({ pool, session: false, callTimeoutMs: 1000 });
  const taken = await pool.getConnection();
  await expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
  taken.release();
  expect(await store.queues()).toEqual([]);
  await store.close();
  await pool.end();
});

databaseTest('close() waits for a background query', async (harness) => {
  await (await harness.open()).close();
  const pool = mysql.createPool({ uri: harness.url, connectionLimit: 1 });
  const store = await harness.open({ pool, session: false });
  await store.sweepNow();
  await store.claim(CLAIM);
  const taken = await pool.getConnection();
  // The worker's heartbeat asks for the connection.
  await new Promise((resolve) => pool.once('enqueue', resolve));
  setTimeout(() => taken.release(), 100);
  await store.close();
  await pool.end();
  expect(await (await harness.open()).workers()).toMatchObject([{ name: CLAIM.worker }]);
});
