import { StoreFailedError } from '@holdfast/contract';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import { closeUnresponsive } from '../skipping-timers.js';
import type { ReadableHarness } from './concurrent-calls.js';
import type { SqlStoreHarness } from './harness.js';
import { startWaitingClaim } from './waiting-claim.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };
const WITHIN = { timeout: 15_000, interval: 20 };

export interface ConnectionSuite<Harness> {
  /** The default port, for URLs without one. */
  readonly port: number;
  /** Whether the database supports notifications between processes. */
  readonly notifies: boolean;
  /** Makes the server terminate the store's session connection. */
  endSession(harness: Harness): Promise<unknown>;
  /** Takes a lock that blocks an enqueue with a request id. */
  hold(harness: Harness): Promise<Hold>;
}

interface Hold {
  /** Returns the number of connections waiting for the lock. */
  readonly waiting: () => Promise<number>;
  readonly release: () => Promise<unknown>;
}

export function exerciseConnection<Transaction, Harness extends ReadableHarness<Transaction>>(
  databaseTest: (name: string, test: (harness: Harness) => Promise<void>) => void,
  { port, notifies, endSession, hold }: ConnectionSuite<Harness>,
): void {
  const overProxy = (name: string, test: (harness: Harness, url: string, proxy: TcpProxy) => Promise<void>) =>
    databaseTest(name, async (harness) => {
      const { proxy, url } = await TcpProxy.before(harness.url, port);
      try {
        await test(harness, url, proxy);
      } finally {
        await proxy.close();
      }
    });

  overProxy('reconnects after a lost connection while a claim keeps waiting', expectReconnected);

  databaseTest('reconnects without losing leases after the server terminates its session', async (harness) => {
    const store = await harness.open();
    await store.enqueue([JOB]);
    const [job] = await store.claim(CLAIM);
    await endSession(harness);
    await vi.waitFor(() => expect(store.health().reopened).toBeGreaterThan(0), WITHIN);
    expect(await store.ack([{ id: job?.id ?? '', token: job?.token ?? '' }])).toEqual(['ok']);
    await store.enqueue([JOB]);
    expect(await store.claim(CLAIM)).toHaveLength(1);
  });

  databaseTest('recreates a queue that was lost in a failover', (harness) =>
    expectQueueMadeAgain(harness, () => endSession(harness)),
  );

  overProxy('times out a transaction whose packets are dropped, and can still close', (harness, url, proxy) =>
    expectNotHeldUp(harness, url, proxy, () => hold(harness)),
  );

  overProxy('gives up a silent connection on both sides, hands over leadership and recovers', (harness, url, proxy) =>
    expectSilenceEnded(harness, url, proxy, notifies),
  );

  overProxy(
    'leaves nothing behind when a call is interrupted before its commit, so it can be retried',
    (harness, url, proxy) => expectNothingLeft(harness, url, proxy, () => hold(harness)),
  );
}

/** A standby that takes over may lack the last commits. */
async function expectQueueMadeAgain(
  harness: ReadableHarness<unknown>,
  endSession: () => Promise<unknown>,
): Promise<void> {
  const store = await harness.open();
  await store.pause('mail', { actor: 'ann' });
  await harness.query(`delete from ${harness.schema}.queue`);
  await endSession();
  await vi.waitFor(() => expect(store.health().reopened).toBeGreaterThan(0), WITHIN);
  await store.enqueue([JOB]);
  expect(await (await harness.open()).claim(CLAIM)).toHaveLength(1);
}

async function expectNothingLeft(
  harness: SqlStoreHarness<unknown>,
  url: string,
  proxy: TcpProxy,
  hold: () => Promise<Hold>,
): Promise<void> {
  const store = await harness.open({ connectionString: url });
  await store.enqueue([JOB]);
  const { waiting, release } = await hold();
  try {
    // A lone call would send its commit in its first message. A repeated request id needs a longer transaction.
    const call = Promise.all([1, 2].map(() => store.enqueue([JOB], { requestId: 'one' })));
    const failed = expect(call).rejects.toMatchObject({ name: 'StoreFailedError', outcome: 'rejected' });
    await vi.waitFor(async () => expect(await waiting()).toBe(1), WITHIN);
    proxy.down();
    await failed;
  } finally {
    await release();
  }
  proxy.up();
  await vi.waitFor(() => expect(store.health().status).toBe('open'), WITHIN);
  const again = await store.enqueue([JOB], { requestId: 'one' });
  expect(await store.enqueue([JOB], { requestId: 'one' })).toEqual(again);
  expect((await store.queues())[0]?.counts.ready).toBe(2);
  await store.close();
}

async function expectReconnected(harness: SqlStoreHarness<unknown>, url: string, proxy: TcpProxy): Promise<void> {
  const store = await harness.open({ connectionString: url, pollMs: 500 });
  await store.enqueue([{ ...JOB, queue: 'other' }]);
  const waiting = await startWaitingClaim(store, { ...CLAIM, waitMs: 30_000 });
  proxy.down();
  await vi.waitFor(() => expect(store.health().status).toBe('failed'), WITHIN);
  expect(store.health().detail).toContain('reconnects automatically');
  const rejected = store.enqueue([JOB]);
  await expect(rejected).rejects.toThrow(StoreFailedError);
  await expect(rejected).rejects.toMatchObject({ outcome: 'rejected' });
  proxy.up();
  await vi.waitFor(() => expect(store.health().status).toBe('open'), WITHIN);
  expect(store.health().reopened).toBeGreaterThan(0);
  const [enqueued] = await store.enqueue([JOB]);
  expect(await waiting.jobs).toMatchObject([{ id: enqueued?.id, attempt: 1 }]);
  await store.close();
}

/** The shortest timeout for a silent connection that a store allows, to keep the test short. */
const SILENCE_MS = 3000;

/** Neither side learns that the other is gone, as when a machine loses power or a firewall drops the connection. */
async function expectSilenceEnded(
  harness: SqlStoreHarness<unknown>,
  url: string,
  proxy: TcpProxy,
  notifies: boolean,
): Promise<void> {
  const options = { callTimeoutMs: SILENCE_MS, sweepMs: 100, ...(notifies ? { pollMs: 60_000 } : {}) };
  const silent = await harness.open({ ...options, connectionString: url });
  await vi.waitFor(async () => expect(await harness.leaders()).toBe(1), WITHIN);
  const other = await harness.open(options);
  await other.enqueue([JOB]);
  await other.claim({ ...CLAIM, leaseMs: 100 });
  proxy.swallow();
  // Only the leader expires leases.
  await vi.waitFor(async () => expect(await other.leases(1)).toEqual([]), WITHIN);
  await vi.waitFor(() => expect(silent.health().status).toBe('failed'), WITHIN);
  proxy.carry();
  await vi.waitFor(() => expect(silent.health()).toMatchObject({ status: 'open' }), WITHIN);
  await silent.enqueue([{ ...JOB, queue: 'print' }]);
  expect(await silent.claim({ ...CLAIM, queues: ['print'] })).toHaveLength(1);
  const waiting = await startWaitingClaim(silent, { ...CLAIM, queues: ['scan'], waitMs: 30_000 });
  await other.enqueue([{ ...JOB, queue: 'scan' }]);
  expect(await waiting.jobs).toHaveLength(1);
  await silent.close();
}

async function expectNotHeldUp(
  harness: SqlStoreHarness<unknown>,
  url: string,
  proxy: TcpProxy,
  hold: () => Promise<Hold>,
): Promise<void> {
  const store = await harness.open({ connectionString: url, callTimeoutMs: 2000 });
  await store.enqueue([JOB]);
  const { waiting, release } = await hold();
  try {
    const failed = expect(store.enqueue([JOB], { requestId: 'one' })).rejects.toThrow(StoreFailedError);
    await vi.waitFor(async () => expect(await waiting()).toBe(1), WITHIN);
    proxy.swallow();
    await failed;
    await expect(store.enqueue([JOB])).rejects.toThrow(StoreFailedError);
    expect(store.health().status).toBe('failed');
  } finally {
    await release();
  }
  await closeUnresponsive(store);
}
