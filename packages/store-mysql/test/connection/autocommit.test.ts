import mysql from 'mysql2/promise';
import { expect, onTestFinished } from 'vitest';
import { databaseTests } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

const it = databaseTests({ session: false });

function poolOfOne(uri: string) {
  const pool = mysql.createPool({ uri, connectionLimit: 1 });
  onTestFinished(() => pool.end());
  return pool;
}

it('rejects a pool without autocommit', async (harness) => {
  await harness.open();
  const pool = poolOfOne(harness.url);
  await pool.query('set autocommit = 0');
  await expect(harness.open({ pool })).rejects.toThrow(/provided pool has autocommit off/);
});

it('does not enqueue into an uncommitted queue on a connection that was returned with autocommit off', async (harness) => {
  const pool = poolOfOne(harness.url);
  const store = await harness.open({ pool });
  await store.sweepNow();
  await pool.query('set autocommit = 0');
  await expect(store.enqueue([JOB])).rejects.toMatchObject({ outcome: 'rejected' });
  await pool.query('rollback');
  await pool.query('set autocommit = 1');
  await store.enqueue([JOB]);
  expect(await (await harness.open()).queues()).toMatchObject([{ name: 'mail', counts: { ready: 1 } }]);
});
