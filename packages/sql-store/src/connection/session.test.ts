import { BackgroundTasks, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';

const notifying = new BackgroundTasks().create('notifications');

import { Session } from './session.js';
import type { SessionConnection, SessionLink, SessionListener } from './session-link.js';

afterEach(() => {
  vi.useRealTimers();
});

const QUIET: SessionConnection = {
  lostProcesses: 0,
  queries: { run: async () => [] },
  leads: async () => true,
  ping: async () => {},
  leave: async () => {},
  end: () => {},
};

/** Loses each connection while it is being opened. */
class BrokenLink implements SessionLink {
  readonly silenceMs = 30_000;
  open = 0;

  async connect(_: number, listener: SessionListener): Promise<SessionConnection> {
    this.open++;
    listener.lost(new Error('terminated'));
    return {
      ...QUIET,
      end: () => this.open--,
    };
  }
}

it('closes a connection that was lost while connecting', async () => {
  const link = new BrokenLink();
  const session = new Session({ notifying, link, heard: () => {}, cancelled: () => {}, reached: () => {} }, 1);
  await expect(session.connect()).rejects.toThrow('closed by the server');
  expect(link.open).toBe(0);
  expect(session.queries).toBeUndefined();
});

/** Broadcasts messages, and enforces PostgreSQL's limit on their size. */
class BroadcastLink implements SessionLink {
  readonly silenceMs = 30_000;
  readonly messages: string[] = [];
  readonly #listeners: SessionListener[] = [];

  async connect(_: number, listener: SessionListener): Promise<SessionConnection> {
    this.#listeners.push(listener);
    return {
      ...QUIET,
      tell: async (message) => {
        if (Buffer.byteLength(message) >= MESSAGE_BYTES_END) throw new Error('payload string too long');
        this.messages.push(message);
        for (const { heard } of this.#listeners) heard(message);
      },
    };
  }
}

const MESSAGE_BYTES_END = 8000;

it.each([
  ['by id', 3, [2_000_000_000, 2_000_000_001, 2_000_000_002]],
  ['as a wildcard if there are too many for one message', 5000, undefined],
] as const)('announces queues with ready jobs to other processes %s', async (_, count, heard) => {
  const link = new BroadcastLink();
  const heardBy: (readonly number[] | undefined)[] = [];
  const sessions = [1, 2].map((process) => {
    const hear = process === 2 ? (ids: readonly number[] | undefined) => heardBy.push(ids) : () => {};
    return new Session({ notifying, link, heard: hear, cancelled: () => {}, reached: () => {} }, process);
  });
  for (const session of sessions) await session.connect();
  sessions[0]?.announcer.queues(Array.from({ length: count }, (_, index) => 2_000_000_000 + index));
  for (const session of sessions) await session.close();
  expect(heardBy).toEqual([heard]);
});

it('announces changed entries without waking the claims of other processes', async () => {
  const link = new BroadcastLink();
  const [heard, entriesChanged] = [vi.fn(), vi.fn()];
  const sessions = [1, 2].map(
    (process) =>
      new Session({ notifying, link, heard, entriesChanged, cancelled: () => {}, reached: () => {} }, process),
  );
  for (const session of sessions) await session.connect();
  sessions[0]?.announcer.entries(['a:b', 'c']);
  for (const session of sessions) await session.close();
  expect(entriesChanged.mock.calls).toEqual([[['a:b', 'c']]]);
  // Earlier releases read up to the second colon.
  expect(link.messages[0]).toMatch(/^1:0:/);
  expect(heard).not.toHaveBeenCalled();
});

it('sends the first announcement at once, and those that follow it together after 5 ms', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const link = new BroadcastLink();
  const session = new Session({ notifying, link, heard: () => {}, cancelled: () => {}, reached: () => {} }, 1);
  await session.connect();
  for (const id of [7, 8, 9]) session.announcer.queues([id]);
  expect(link.messages).toEqual(['1:7']);
  await vi.advanceTimersByTimeAsync(5);
  expect(link.messages).toEqual(['1:7', '1:8,9']);
  await session.close();
});

it('delegates one announcement at a time, holds up no other, and repeats it if it fails', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const link = new BroadcastLink();
  const session = new Session({ notifying, link, heard: () => {}, cancelled: () => {}, reached: () => {} }, 1);
  await session.connect();
  const delegate = () => session.announcer.delegate(7, (message, ended) => ({ message, ended }));
  const first = delegate();
  expect(first.message).toBe('1:7');
  session.announcer.queues([8]);
  expect(link.messages).toEqual([]);
  await vi.advanceTimersByTimeAsync(20);
  expect([link.messages, delegate()]).toEqual([['1:8'], undefined]);
  first.ended(false);
  expect([link.messages, delegate()]).toEqual([['1:8', '1:7'], undefined]);
  await session.close();
});

/** The first connection stops responding when `isSilent` is set. */
class SilentLink implements SessionLink {
  readonly silenceMs = 30_000;
  isSilent = false;
  made = 0;

  async connect(): Promise<SessionConnection> {
    this.made++;
    const isFirst = this.made === 1;
    return { ...QUIET, ping: () => (isFirst && this.isSilent ? new Promise(() => {}) : Promise.resolve()) };
  }
}

it('reports and replaces a connection that is unresponsive for 30 seconds', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const link = new SilentLink();
  const reached = vi.fn();
  const session = new Session({ notifying, link, heard: () => {}, cancelled: () => {}, reached }, 1);
  await session.connect();
  expect(await session.leads()).toBe(true);
  await vi.advanceTimersByTimeAsync(300_000);
  expect(link.made).toBe(1);
  link.isSilent = true;
  await vi.advanceTimersByTimeAsync(30_000);
  expect(String(reached.mock.calls[0])).toContain('timed out after 20000 ms');
  await vi.advanceTimersByTimeAsync(1000);
  expect(reached).toHaveBeenLastCalledWith(undefined);
  expect(link.made).toBe(2);
  await session.close();
});

it('does its own maintenance, and reports no outage, while a full server rejects its connection', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const connect = vi.fn().mockResolvedValue({ ...QUIET, leads: async () => false });
  const reached = vi.fn();
  const link = { silenceMs: 30_000, connect };
  const session = new Session({ notifying, link, heard: () => {}, cancelled: () => {}, reached }, 1);
  await session.connect();
  connect.mockRejectedValueOnce({ code: '53300' });
  connect.mock.calls[0][1].lost(new Error('terminated'));
  expect(await session.leads()).toBe(false);
  reached.mockClear();
  await vi.advanceTimersByTimeAsync(100);
  expect([await session.leads(), reached.mock.calls]).toEqual([true, []]);
  await vi.advanceTimersByTimeAsync(200);
  expect([await session.leads(), reached.mock.calls]).toEqual([false, [[undefined]]]);
  await session.close();
});
