import { expect, it } from 'vitest';
import { migratePostgresStore } from '../../src/index.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';

const database = await findTestDatabase();

/** Creates the schema, or returns false if it exists: it may belong to someone else, and must not be dropped. */
async function make(harness: PostgresHarness, schema: string): Promise<boolean> {
  try {
    if ((await harness.query('select from pg_namespace where nspname = $1', [schema])).length > 0) return false;
    const planned = await migratePostgresStore({ connectionString: harness.url, schema, dryRun: true });
    if (!planned.startsWith('create schema if not exists')) return false;
    await harness.query(planned.replace('if not exists', ''));
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && ['42P06', '23505'].includes(String(error.code))) return false;
    throw error;
  }
}

it.for(['order', 'user'])('keeps jobs in a schema named %s', async (schema, context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url, { schema });
  context.skip(!(await make(harness, schema)), `a schema named ${schema} already exists`);
  context.onTestFinished(async () => {
    await harness.close();
    await harness.query(`drop schema "${schema}" cascade`);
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
