import { expect, it } from 'vitest';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const database = await findTestDatabase();

/** Creates the database, or returns false if it exists: it may belong to someone else, and must not be dropped. */
async function make(harness: MysqlHarness, schema: string): Promise<boolean> {
  try {
    await harness.query(`create database \`${schema}\``);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ER_DB_CREATE_EXISTS') return false;
    throw error;
  }
}

it.for(['order', 'key'])('keeps jobs in a schema named %s', async (schema, context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url, { schema });
  context.skip(!(await make(harness, schema)), `a schema named ${schema} already exists`);
  context.onTestFinished(async () => {
    await harness.close();
    await harness.query(`drop database \`${schema}\``);
  });
  const store = await harness.open();
  const { transaction, commit } = await harness.begin();
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }], { transaction });
  await commit();
  await store.ack(await store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' }));
  await store.sweepNow();
  const again = await harness.reopen();
  expect((await again.queues())[0]?.counts.completed).toBe(1);
  expect((await again.storage()).bytes).toBeGreaterThan(0);
});
