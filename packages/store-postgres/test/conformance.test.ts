import { exerciseSqlStore } from '@holdfast/store-tests/conformance';
import { it } from 'vitest';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from './harness/test-database.js';
import { useVirtualTime } from './harness/virtual-time.js';

const database = await findTestDatabase();

if (database === undefined) it('runs the conformance suite', (context) => context.skip(NO_DATABASE));
else {
  exerciseSqlStore(`the PostgreSQL store on ${database.version}`, async () => {
    // The suite never crashes the server, so commits need not wait for the disk.
    const url = new URL(database.url);
    url.searchParams.set('options', '-c synchronous_commit=off');
    const harness = new PostgresHarness(url.href, { acceptDataLoss: true });
    return { harness, open: (options) => harness.open(options), setTime: await useVirtualTime(harness, 0) };
  });
}
