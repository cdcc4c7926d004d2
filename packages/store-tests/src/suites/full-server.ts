import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { SqlStoreHarness } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

/** The connections that the user of `checkFullServer` may have. */
export const USER_CONNECTIONS = 3;

/** Calls share the connections that the server allows. @param connectionString names a user with that limit */
export async function checkFullServer<Transaction>(
  harness: SqlStoreHarness<Transaction>,
  connectionString: string,
  usualPort: number,
): Promise<void> {
  const logger = { log: vi.fn(), warn: vi.fn() };
  const store = await harness.open({ connectionString, connectionsMax: 10, logger });
  const [{ id } = { id: '' }] = await store.enqueue([JOB]);
  const enqueue = (index: number) =>
    store.enqueue([{ ...JOB, queue: `queue-${index % 20}`, dedupe: { key: `${index}` } }]);
  const calls = Array.from({ length: 300 }, (_, index) => (index % 2 === 0 ? enqueue(index) : store.job(id)));
  expect((await Promise.allSettled(calls)).filter(({ status }) => status === 'rejected')).toEqual([]);
  expect((await store.browse({}, { limit: 1 })).total.value).toBe(151);
  expect(store.health()).toMatchObject({ status: 'open', reopened: 0 });
  expect(logger.warn.mock.calls.filter(([line]) => line.includes('connectionsMax'))).toHaveLength(1);
  await store.close();
  await checkClosing(harness, connectionString, usualPort);
}

/** A store that has lost its connections to other processes fails its waiting calls when it closes. */
async function checkClosing(harness: SqlStoreHarness<unknown>, connectionString: string, port: number): Promise<void> {
  const { proxy, url } = await TcpProxy.before(connectionString, port);
  const options = { connectionString, connectionsMax: 1, session: false, logger: { log() {}, warn() {} } };
  try {
    const store = await harness.open({ ...options, connectionString: url });
    proxy.down();
    const others = await Promise.all(Array.from({ length: USER_CONNECTIONS }, () => harness.open(options)));
    proxy.up();
    const failed = vi.fn();
    store.enqueue([JOB]).catch(failed);
    await store.close();
    await Promise.all(others.map((other) => other.close()));
    const message = expect.stringMatching(/too many connections|max_user_connections/);
    expect(failed.mock.calls).toMatchObject([[{ outcome: 'rejected', message }]]);
  } finally {
    await proxy.close();
  }
}
