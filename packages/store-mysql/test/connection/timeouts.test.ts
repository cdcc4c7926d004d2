import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Database } from '../../src/connection/database.js';
import { MysqlLink } from '../../src/connection/session-link.js';
import { REAL_ENVIRONMENT } from '../../src/open-mysql-store.js';
import { Schema } from '../../src/sql/schema.js';
import { SilentServer } from '../harness/silent-server.js';

const CALL_TIMEOUT_MS = 500;
const COMMON = {
  schema: Schema.dedicated('holdfast'),
  location: 'db',
  callTimeoutMs: CALL_TIMEOUT_MS,
  environment: REAL_ENVIRONMENT,
};

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

it('a transaction on an unresponsive server times out without sending a rollback', async () => {
  const server = new SilentServer();
  const problems: unknown[] = [];
  const reached = (problem: unknown) => problems.push(problem);
  const database = new Database({ ...COMMON, pool: server, isOwnPool: true, reached });
  const call = database.transaction(async (queries) => {
    server.isSilent = true;
    return queries.run('time', []);
  });
  const failed = expect(call).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
  await vi.advanceTimersByTimeAsync(CALL_TIMEOUT_MS);
  await failed;
  expect(server.sent).not.toContain('rollback');
  expect(server.closed).toBe(1);
  expect(String(problems)).toContain('timed out after 500 ms');
});

it('replaces a connection that died while idle', async () => {
  const server = new SilentServer();
  const database = new Database({ ...COMMON, pool: server, isOwnPool: true, reached: () => {} });
  await database.run('time', []);
  await vi.advanceTimersByTimeAsync(60_000);
  server.isSilent = true;
  const call = database.run('time', []);
  await vi.advanceTimersByTimeAsync(1);
  server.isSilent = false;
  await vi.advanceTimersByTimeAsync(5000);
  await call;
  expect(server.closed).toBe(1);
  expect(server.sent.filter((sql) => sql === 'select 1')).toHaveLength(1);
});

const CALLS = {
  statement: (database: Database) => database.run('time', []),
  transaction: (database: Database) => database.transaction((queries) => queries.run('time', [])),
  snapshot: (database: Database) => database.batchReads.details([1]),
};

describe.each(['handshake', 'ping'])('if the server closes a connection during a block after its %s', (step) => {
  it.each(Object.entries(CALLS))('a %s uses another', async (_, call) => {
    const server = new SilentServer();
    const database = new Database({ ...COMMON, pool: server, isOwnPool: true, reached: () => {} });
    if (step === 'ping') await call(database);
    vi.advanceTimersByTime(60_000);
    const query = vi.fn().mockRejectedValue(new Error('read ECONNRESET'));
    const connection = { ...(await server.getConnection()), query };
    const block = async () => vi.advanceTimersByTime(60_000);
    if (step === 'ping') query.mockImplementationOnce(block);
    vi.spyOn(server, 'getConnection').mockImplementationOnce(async () => {
      if (step === 'handshake') await block();
      return connection;
    });
    await call(database);
    expect(server.closed).toBe(1);
  });
});

it('an unresponsive session connection is reported lost, and all its queries are rejected', async () => {
  const server = new SilentServer();
  const lost = vi.fn();
  const connection = await new MysqlLink({ ...COMMON, pool: server }).connect(1, { lost, heard: () => {} });
  server.isSilent = true;
  const sent = [connection.ping(), connection.leads(), connection.leave(), connection.queries.run('time', [])];
  const failed = expect(Promise.allSettled(sent)).resolves.toMatchObject(sent.map(() => ({ status: 'rejected' })));
  await vi.advanceTimersByTimeAsync(CALL_TIMEOUT_MS);
  await failed;
  expect(lost).toHaveBeenCalled();
});

it.each([0, null] as const)('a session connection fails if get_lock returns %s for the process lock', async (lock) => {
  const server = new SilentServer();
  server.lock = lock;
  const listener = { lost: vi.fn(), heard: () => {} };
  const link = new MysqlLink({ ...COMMON, pool: server });
  await expect(link.connect(1, listener)).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
  expect(server.sent.filter((sql) => sql.includes('process'))).toEqual([]);
  expect([server.closed, link.work]).toEqual([1, undefined]);
});

it('a session connection fails its ping once the server is read-only', async () => {
  const server = new SilentServer();
  const connection = await new MysqlLink({ ...COMMON, pool: server }).connect(1, { lost: () => {}, heard: () => {} });
  await connection.ping();
  server.readOnly = 1;
  await expect(connection.ping()).rejects.toThrow('read-only');
});
