import { InvalidArgumentError, StoreOpenError } from '@holdfast/contract';
import { exerciseConnection } from '@holdfast/store-tests/suites';
import pg from 'pg';
import { describe, expect, it } from 'vitest';
import { openPostgresStore, type PostgresTransaction, postgresStore } from '../../src/index.js';
import { databaseTests, findTestDatabase, NO_DATABASE, type PostgresHarness } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const database = await findTestDatabase();
const { url } = database ?? { url: '' };

describe('an unusable database', () => {
  it('reports a missing URL only when the store is opened', async () => {
    const source = postgresStore({ connectionString: process.env.HOLDFAST_TEST_NOT_SET });
    expect(source.location).toBe('a PostgreSQL database');
    await expect(source.open()).rejects.toThrow(
      /connectionString must be .* received undefined.*Is the environment variable set\?/,
    );
  });

  it('names an unreachable server in the error, without the password', async () => {
    const opened = openPostgresStore({ connectionString: 'postgres://nobody:secret@127.0.0.1:1/none' });
    await expect(opened).rejects.toThrow(StoreOpenError);
    await expect(opened).rejects.toThrow(/127\.0\.0\.1:1\/none.*ECONNREFUSED/);
    await expect(opened).rejects.not.toThrow(/secret/);
  });

  it.for(['postgres://app:se#cret/s@db/app', 'postgres://app:secret@db:99999/app', 5])(
    'rejects the invalid URL %s without revealing it',
    async (given) => {
      const opened = openPostgresStore({ connectionString: given as string });
      await expect(opened).rejects.toThrow(InvalidArgumentError);
      await expect(opened).rejects.toThrow(
        /connectionString.*postgres:\/\/user@host\/database, but received .*\. In the password, write # as %23/,
      );
      await expect(opened).rejects.not.toThrow(/cret/);
    },
  );

  it.for([
    ['synchronous_commit=off', /synchronous_commit is off/],
    ['default_transaction_isolation=serializable', /default_transaction_isolation is serializable/],
    ['array_nulls=off', /array_nulls is off/],
  ] as const)('rejects a server with %s', async ([setting, message], context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const options = encodeURIComponent(`-c ${setting}`);
    const opened = openPostgresStore({ connectionString: `${url}?options=${options}`, schema: 'hf_test_never_made' });
    await expect(opened).rejects.toThrow(message);
  });
});

exerciseConnection<PostgresTransaction, PostgresHarness>(databaseTests(), {
  port: 5432,
  notifies: true,
  endSession: (harness) =>
    harness.query(
      `select pg_terminate_backend(pid) from pg_locks where locktype = 'advisory' and classid = '${harness.schema}.process'::regclass::oid`,
    ),
  async hold(harness) {
    const holder = new pg.Client({ connectionString: harness.url });
    await holder.connect();
    await holder.query(`begin; lock table ${harness.schema}.job`);
    const text = `select 1 from pg_locks where relation = '${harness.schema}.job'::regclass and not granted`;
    const release = async () => {
      await holder.query('rollback');
      await holder.end();
    };
    return { waiting: async () => (await harness.query(text)).length, release };
  },
});

databaseTests()('replaces a connection that has become read-only', async (harness) => {
  const pool = new pg.Pool({ connectionString: harness.url, max: 1 });
  try {
    const store = await harness.open({ pool, connectionString: undefined, session: false });
    await store.sweepNow();
    await pool.query('set default_transaction_read_only = on');
    await expect(store.enqueue([JOB])).rejects.toMatchObject({ outcome: 'rejected' });
    expect(await store.enqueue([JOB])).toHaveLength(1);
    await store.close();
  } finally {
    await pool.end();
  }
});

databaseTests()('times out on an exhausted pool, and releases a connection that arrives late', async (harness) => {
  await (await harness.open()).close();
  const pool = new pg.Pool({ connectionString: harness.url, max: 1 });
  const store = await openPostgresStore({ pool, schema: harness.schema, session: false, callTimeoutMs: 1000 });
  const taken = await pool.connect();
  await expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
  taken.release();
  expect(await store.queues()).toEqual([]);
  await store.close();
  await pool.end();
});

databaseTests()('close() waits for a background query', async (harness) => {
  await (await harness.open()).close();
  const pool = new pg.Pool({ connectionString: harness.url, max: 1 });
  const store = await openPostgresStore({ pool, schema: harness.schema, session: false });
  await store.sweepNow();
  await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' });
  const taken = await pool.connect();
  // The worker's heartbeat asks for the connection.
  await expect.poll(() => pool.waitingCount, { timeout: 30_000 }).toBe(1);
  setTimeout(() => taken.release(), 100);
  await store.close();
  await pool.end();
  expect(await (await harness.open()).workers()).toMatchObject([{ name: 'one' }]);
});
