import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { IdleConnections } from './idle-connections.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

interface FakeConnection {
  readonly name: number;
  isSilent: boolean;
  pings: number;
}

/** A fake pool. Like real ones, it hands out the most recently returned connection first. */
class FakePool {
  readonly free: FakeConnection[] = [];
  made = 0;
  readonly idle = new IdleConnections<FakeConnection>({
    take: async () => this.free.pop() ?? { name: this.made++, isSilent: false, pings: 0 },
    sameOf: (connection) => connection,
    ask: (connection) => {
      connection.pings++;
      return connection.isSilent ? new Promise(() => {}) : Promise.resolve();
    },
    close: () => {},
  });

  giveBack(connection: FakeConnection): void {
    this.idle.used(connection);
    this.free.push(connection);
  }
}

it('pings a connection before use only if it was idle for ten seconds', async () => {
  const pool = new FakePool();
  const connection = await pool.idle.take();
  expect(connection.pings).toBe(0);
  for (const [idleMs, pings] of [
    [9_999, 0],
    [10_000, 1],
    [5_000, 1],
  ] as const) {
    pool.giveBack(connection);
    await vi.advanceTimersByTimeAsync(idleMs);
    expect(await pool.idle.take()).toBe(connection);
    expect(connection.pings).toBe(pings);
  }
});

it('replaces connections that stopped responding', async () => {
  const pool = new FakePool();
  const all = [await pool.idle.take(), await pool.idle.take()];
  for (const connection of all) pool.giveBack(connection);
  for (const connection of all) connection.isSilent = true;
  await vi.advanceTimersByTimeAsync(60_000);
  const taken = pool.idle.take();
  await vi.advanceTimersByTimeAsync(2 * 5000);
  expect((await taken).name).toBe(2);
});
