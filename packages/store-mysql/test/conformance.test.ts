import type { RetentionOptions } from '@holdfast/contract';
import { exerciseJobStore } from '@holdfast/testing/conformance';
import { afterAll, describe, it } from 'vitest';
import { findTestDatabase, HarnessPool, NO_DATABASE, untestedKind } from './harness/test-database.js';

const database = await findTestDatabase();

const pools = new Map<string, HarnessPool>();

/** One pool of databases per retention setting. Prefixed tables are used because that also covers the plain layout. */
function poolFor(retention: RetentionOptions): HarnessPool {
  const name = JSON.stringify(retention);
  const pool = pools.get(name) ?? new HarnessPool(database, { retention, sweepMs: 200 }, 'shared');
  pools.set(name, pool);
  return pool;
}

async function openHarness(retention: RetentionOptions) {
  const pool = poolFor(retention);
  const harness = pool.take();
  const store = await harness.open();
  const reopen = (how: 'closed' | 'killed') => harness.reopen(how);
  return { store, heedsRetention: true as const, close: () => pool.giveBack(harness), reopen };
}

afterAll(async () => {
  for (const pool of pools.values()) await pool.close();
});

if (database === undefined) it('runs the conformance suite', (context) => context.skip(NO_DATABASE));
else {
  const { kind, version } = database;
  // The suite waits in real time, so its tests run concurrently, each in its own schema.
  describe.concurrent(`${kind} ${version}`, () =>
    exerciseJobStore({
      name: 'the MySQL store',
      timeoutMs: 60_000,
      open: ({ retention }) => openHarness(retention),
    }));
  it('runs on the other kind of server too', (context) => context.skip(untestedKind(database)));
}
