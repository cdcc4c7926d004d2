import type { RetentionOptions } from '@holdfast/contract';
import { exerciseJobStore } from '@holdfast/testing/conformance';
import { afterAll, describe, it } from 'vitest';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from './harness/test-database.js';

const database = await findTestDatabase();

/** The suite never crashes the server, so commits need not wait for the disk. */
function quickly(url: string): string {
  const quick = new URL(url);
  quick.searchParams.set('options', '-c synchronous_commit=off');
  return quick.href;
}

/** Emptied schemas, for reuse by later tests. */
const empty: PostgresHarness[] = [];

async function openHarness(url: string, retention: RetentionOptions) {
  const harness = empty.pop() ?? new PostgresHarness(quickly(url), { retention, sweepMs: 200, acceptDataLoss: true });
  const close = async () => {
    await harness.empty();
    empty.push(harness);
  };
  const store = await harness.open();
  return { store, heedsRetention: true as const, close, reopen: (how: 'closed' | 'killed') => harness.reopen(how) };
}

afterAll(async () => {
  for (const harness of empty) await harness.close();
});

if (database === undefined) it('runs the conformance suite', (context) => context.skip(NO_DATABASE));
else {
  const { url, version } = database;
  // The suite waits in real time, so its tests run concurrently, each in its own schema.
  describe.concurrent(`PostgreSQL ${version}`, () =>
    exerciseJobStore({
      name: 'the PostgreSQL store',
      timeoutMs: 60_000,
      open: ({ retention }) => openHarness(url, retention),
    }));
}
