import { expect, vi } from 'vitest';
import { MIGRATIONS } from '../../src/migrations/index.js';
import { lockForUpgrade } from '../../src/schema/upgrade-locks.js';
import { inSchema } from '../../src/sql/schema.js';
import { databaseTests } from '../harness/test-database.js';

const databaseTest = databaseTests();
const JOB = { queue: 'mail', name: 'send', payload: '{}' };

databaseTest('a migration that waits for an open transaction does not block other calls', async (harness) => {
  const store = await harness.open();
  const [application, migration] = [await harness.begin(), await harness.begin()];
  await store.enqueue([JOB], { transaction: application.transaction });
  const locked = migration.transaction.run(
    inSchema(lockForUpgrade(['lease', 'absent', 'ready'], 60_000), harness.schema),
    [],
  );
  const waiting = `select from pg_locks where relation = '${harness.schema}.ready'::regclass and not granted`;
  await vi.waitFor(async () => expect(await harness.query(waiting)).not.toEqual([]), { timeout: 15_000, interval: 20 });
  await store.enqueue([JOB]);
  expect(await store.claim({ queues: ['mail'], limit: 2, leaseMs: 60_000, worker: 'worker' })).toHaveLength(1);
  await application.commit();
  await locked;
  expect(await migration.transaction.run('show lock_timeout', [])).toEqual([{ lock_timeout: '0' }]);
  await migration.commit();
});

databaseTest('every migration lists the existing tables on which it blocks calls', async (harness) => {
  const { schema } = harness;
  await harness.query(`create schema ${schema}`);
  for (const { what, sql, locks = [] } of MIGRATIONS) {
    const { transaction, commit } = await harness.begin();
    await transaction.run(inSchema(sql, schema), []);
    // This other connection does not see the tables that the migration creates.
    const locked = await harness.query<{ relname: string }>(`
      select distinct relname from pg_locks join pg_class on oid = relation
      where relnamespace = '${schema}'::regnamespace and relkind = 'r'
        and mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')`);
    await commit();
    expect(locked.map(({ relname }) => relname).sort(), what).toEqual(locks.toSorted());
  }
});
