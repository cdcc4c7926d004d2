import net from 'node:net';
import type { JobStore } from '@holdfast/contract';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import { closeUnresponsive } from '../skipping-timers.js';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const KEYED = { ...JOB, dedupe: { key: 'k' } };

/**
 * Tests the connection pools that a store creates itself.
 * @param port The default port, for URLs without one.
 */
export function exercisePools<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  const overProxy = (
    name: string,
    test: (harness: SqlStoreHarness<Transaction>, url: string, proxy: TcpProxy) => Promise<void>,
  ) =>
    databaseTest(name, async (harness) => {
      await (await harness.open()).close();
      const { proxy, url } = await TcpProxy.before(harness.url, port);
      await test(harness, url, proxy).finally(() => proxy.close());
    });

  databaseTest('a call waits for a busy pool beyond connectTimeoutMs', expectPatience);
  overProxy('calls queued for an unresponsive server fail together, not one at a time', expectNoLine);
  overProxy('closing a store with an unresponsive server leaves no socket open', expectNoSockets);
}

/**
 * Checks the reports of a store without a session whose shared pool has two connections.
 * @param take takes a connection, as the application would
 */
export async function checkExhaustedPool(
  store: JobStore,
  take: () => Promise<{ release(): void }>,
  sizeOption: string,
): Promise<void> {
  const taken = await Promise.all([take(), take()]);
  const report = new RegExp(`^The connection pool .*2 of 2 connections in use, waiting requests: \\d.* ${sizeOption},`);
  try {
    const failure = { code: 'STORE_FAILED', outcome: 'rejected', message: expect.stringMatching(report) };
    await expect(store.enqueue([JOB])).rejects.toMatchObject(failure);
    expect(store.health()).toMatchObject({ status: 'failed', detail: expect.stringMatching(report) });
    expect(store.health().detail).not.toContain('reconnects');
  } finally {
    for (const connection of taken) connection.release();
  }
  await vi.waitFor(() => store.enqueue([JOB]));
  expect(store.health().status).toBe('open');
}

async function expectPatience<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open({ connectionsMax: 1, connectTimeoutMs: 1000 });
  await store.enqueue([JOB]);
  const { transaction, commit } = await harness.begin();
  await store.enqueue([KEYED], { transaction });
  // A call with this many keys occupies the connection while it waits for its locks.
  const others = Array.from({ length: 500 }, (_, index) => ({ ...JOB, dedupe: { key: `other ${index}` } }));
  const calls = Promise.allSettled([store.enqueue([KEYED, ...others]), store.enqueue([JOB])]);
  await new Promise((resolve) => setTimeout(resolve, 1200));
  await commit();
  expect(await calls).toMatchObject([{ status: 'fulfilled' }, { status: 'fulfilled' }]);
}

/** If the calls timed out one at a time, the test would exceed its own timeout. */
async function expectNoLine(
  harness: SqlStoreHarness<unknown>,
  connectionString: string,
  proxy: TcpProxy,
): Promise<void> {
  const store = await harness.open({
    connectionString,
    connectionsMax: 1,
    connectTimeoutMs: 1000,
    callTimeoutMs: 1000,
  });
  await store.enqueue([JOB]);
  proxy.swallow();
  // Only the first group of calls gets the connection. The last call fails while it looks up its queue.
  const jobs = [...Array.from({ length: 5000 }, () => JOB), { ...JOB, queue: 'new' }];
  const calls = await Promise.allSettled(jobs.map((job) => store.enqueue([job])));
  const reason = { code: 'STORE_FAILED', outcome: 'rejected' };
  expect(calls.slice(-2)).toMatchObject([{ reason }, { reason }]);
}

async function expectNoSockets(
  harness: SqlStoreHarness<unknown>,
  connectionString: string,
  proxy: TcpProxy,
): Promise<void> {
  const connect = vi.spyOn(net.Socket.prototype, 'connect');
  try {
    const store = await harness.open({ connectionString, callTimeoutMs: 1000 });
    await store.sweepNow();
    await Promise.all([store.queues(), store.queues()]);
    const port = Number(new URL(connectionString).port);
    const sockets = (connect.mock.contexts as net.Socket[]).filter(({ remotePort }) => remotePort === port);
    expect(sockets.length).toBeGreaterThan(1);
    proxy.swallow();
    await closeUnresponsive(store);
    expect(sockets.filter(({ destroyed }) => !destroyed).length).toBe(0);
  } finally {
    connect.mockRestore();
  }
}
