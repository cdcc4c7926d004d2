import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { IdleConnections } from './idle-connections.js';

beforeEach(() => {
  vi.useFakeTimers();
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
    sameOf: (line) => line,
    ask: (line) => {
      line.pings++;
      return line.isSilent ? new Promise(() => {}) : Promise.resolve();
    },
    close: () => {},
  });

  giveBack(line: FakeConnection): void {
    this.idle.used(line);
    this.free.push(line);
  }
}

it('pings a connection before use only if it was idle for ten seconds', async () => {
  const lines = new FakePool();
  const line = await lines.idle.take();
  expect(line.pings).toBe(0);
  for (const [idleMs, pings] of [
    [9_999, 0],
    [10_000, 1],
    [5_000, 1],
  ] as const) {
    lines.giveBack(line);
    await vi.advanceTimersByTimeAsync(idleMs);
    expect(await lines.idle.take()).toBe(line);
    expect(line.pings).toBe(pings);
  }
});

it('replaces connections that stopped responding', async () => {
  const lines = new FakePool();
  const all = [await lines.idle.take(), await lines.idle.take()];
  for (const line of all) lines.giveBack(line);
  for (const line of all) line.isSilent = true;
  await vi.advanceTimersByTimeAsync(60_000);
  const taken = lines.idle.take();
  await vi.advanceTimersByTimeAsync(2 * 5000);
  expect((await taken).name).toBe(2);
});
