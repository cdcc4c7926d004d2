import { expect, it } from 'vitest';
import { Calls } from '../execution/calls.js';
import type { PostgresPoolClient } from './pool.js';
import { PostgresLink } from './session-link.js';

/** A client that counts concurrent queries. Its server is read-only, so pings fail. */
function countingClient() {
  let open = 0;
  const counted = { most: 0, sent: 0 };
  const client: PostgresPoolClient = {
    async query({ text }) {
      counted.most = Math.max(counted.most, ++open);
      counted.sent++;
      await new Promise((resolve) => setImmediate(resolve));
      open--;
      return { rows: text.includes('transaction_read_only') ? [{ is_read_only: true }] : [] };
    },
    release: () => {},
    on: () => {},
    off: () => {},
  };
  return { client, counted };
}

it('sends one query at a time on the session connection, even after a failure', async () => {
  const { client, counted } = countingClient();
  const pool = { connect: async () => client, on: () => {} };
  const link = new PostgresLink({
    pool,
    location: 'db',
    callTimeoutMs: 30_000,
    calls: new Calls('holdfast'),
  });
  const connection = await link.connect(1, { lost: () => {}, heard: () => {} });
  const begun = counted.sent;
  const results = await Promise.allSettled([
    connection.ping(),
    connection.tell?.('ready 1'),
    connection.leads(),
    connection.queries.run('time', []),
  ]);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'fulfilled', 'fulfilled', 'fulfilled']);
  expect(counted).toEqual({ most: 1, sent: begun + 4 });
});
