import { RequestMismatchError, StoreFailedError } from '@holdfast/contract';
import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { Database } from './database.js';
import type { PostgresPoolClient } from './pool.js';

afterEach(() => {
  vi.useRealTimers();
});

const BEGIN =
  'begin isolation level read committed; set local idle_in_transaction_session_timeout = 5000; ' +
  "select set_config('tcp_user_timeout', '5000', true) where version() like '%linux%'";
const SILENT = 'select from a table that is locked';

/** A connection on which the given statement times out. */
function silentAfter(text: string) {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const sent: string[] = [];
  const released: unknown[] = [];
  const client: PostgresPoolClient = {
    async query(query) {
      sent.push(query.text);
      if (query.text !== text) return { rows: [] };
      void vi.advanceTimersByTimeAsync(30_000);
      return new Promise(() => {});
    },
    release: (error) => released.push(error),
    on: () => {},
    off: () => {},
  };
  const pool = { connect: async () => client, on: () => {} };
  const database = new Database({ pool, location: 'db', prepare: false, callTimeoutMs: 30_000, reached: () => {} });
  return { sent, released, database };
}

it('sends no rollback on a connection that timed out', async () => {
  const { sent, released, database } = silentAfter(SILENT);
  const call = database.transaction((queries) => queries.run({ text: SILENT }));
  await expect(call).rejects.toMatchObject({ name: 'StoreFailedError', outcome: 'rejected' });
  await expect(call).rejects.toBeInstanceOf(StoreFailedError);
  expect(sent).toEqual([BEGIN, SILENT]);
  expect(released).toEqual([true]);
});

it.each([
  [BEGIN, 'rejected'],
  ['commit', 'unknown'],
  ['rollback', 'rejected'],
])('closes a connection that times out on %s', async (text, outcome) => {
  const { released, database } = silentAfter(text);
  const call = database.transaction(async () => {
    if (text === 'rollback') throw new RequestMismatchError('one');
  });
  await expect(call).rejects.toMatchObject({
    outcome,
    cause: { message: 'timed out after 30000 ms waiting for a response' },
  });
  expect(released).toEqual([true]);
});

it('rolls back and keeps the connection if the callback throws', async () => {
  const { sent, released, database } = silentAfter(SILENT);
  const rejected = database.transaction(async (queries) => {
    await queries.run({ text: 'read' });
    queries.defer({ text: 'write' });
    throw new RequestMismatchError('one');
  });
  await expect(rejected).rejects.toBeInstanceOf(RequestMismatchError);
  expect(sent).toEqual([BEGIN, 'read', 'rollback']);
  expect(released).toEqual([false]);
});

it('replaces a connection that died while idle', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const released: unknown[] = [];
  const clients = [1, 2].map((name): PostgresPoolClient => {
    let sent = 0;
    return {
      query: async () => (name === 1 && sent++ > 0 ? new Promise<never>(() => {}) : { rows: [{ name }] }),
      release: (error) => released.push([name, error]),
      on: () => {},
      off: () => {},
    };
  });
  const pool = { connect: async () => clients[released.length > 1 ? 1 : 0]!, on: () => {} };
  const database = new Database({ pool, location: 'db', prepare: false, callTimeoutMs: 30_000, reached: () => {} });
  expect(await database.run({ text: 'who' })).toEqual([{ name: 1 }]);
  await vi.advanceTimersByTimeAsync(60_000);
  const call = database.run({ text: 'who' });
  await vi.advanceTimersByTimeAsync(5000);
  expect(await call).toEqual([{ name: 2 }]);
  expect(released).toEqual([
    [1, undefined],
    [1, true],
    [2, undefined],
  ]);
});
