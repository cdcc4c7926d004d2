import { describe, expect, it, type TestContext } from 'vitest';
import { NO_CLUSTER } from '../harness/private-cluster.js';
import { findTestDatabase, NO_DATABASE } from '../harness/test-database.js';
import { faultsOfOutage, type OutageFigures } from './outage.js';
import { allConnectionsKilled, cutOff, serverCrashed } from './outages.js';

/** Longer than the leases, so that they expire during the outage. */
const CUT_OFF_MS = 1200;

const database = await findTestDatabase();

function holds(figures: OutageFigures): void {
  expect(faultsOfOutage(figures), JSON.stringify(figures)).toEqual([]);
}

function overDatabase(outage: (url: string) => Promise<OutageFigures>) {
  return async (context: TestContext) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    holds(await outage(database.url));
  };
}

// These tests mostly wait, so they run concurrently.
describe.concurrent('an application recovers automatically, with no job lost and no lease issued twice', {
  timeout: 90_000,
}, () => {
  it('when every connection is killed, five times', overDatabase(allConnectionsKilled));

  it(
    'when the server is unreachable for longer than a lease',
    overDatabase((url) => cutOff(url, CUT_OFF_MS)),
  );

  it('when the server crashes and comes back', async (context) => {
    const figures = await serverCrashed(0);
    if (figures === undefined) return context.skip(NO_CLUSTER);
    holds(figures);
  });
});
