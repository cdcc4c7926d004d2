import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SyncThreadOwner } from './sync-thread-owner.js';

let directory: string;
let descriptor: number;
let owner: SyncThreadOwner;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'holdfast-sync-'));
  descriptor = openSync(join(directory, 'file'), 'w');
  owner = new SyncThreadOwner();
});

afterEach(() => {
  vi.restoreAllMocks();
  owner.close();
  closeSync(descriptor);
  rmSync(directory, { recursive: true });
});

function sync(of = descriptor): Promise<Error | undefined> {
  return new Promise((resolve) => owner.sync(of, resolve));
}

/** Syncs until the background thread has taken over, and returns that thread. */
async function untilThreadRuns(): Promise<Worker> {
  const notify = vi.spyOn(Atomics, 'notify');
  const started = vi.spyOn(Worker.prototype, 'unref');
  while (notify.mock.calls.length === 0) expect(await sync()).toBeUndefined();
  return started.mock.contexts[0] as Worker;
}

it('completes syncs asynchronously and in order, before and after the thread starts', async () => {
  const order: number[] = [];
  for (let round = 0; round < 2; round++) {
    const both = [1, 2].map((number) => sync().then(() => order.push(number)));
    expect(order.length).toBe(round * 2);
    await Promise.all(both);
    await untilThreadRuns();
  }
  expect(order).toEqual([1, 2, 1, 2]);
});

it('reports the disk latency measured by the thread', async () => {
  const took = () => new Promise((resolve) => owner.sync(descriptor, (_error, tookMs) => resolve(tookMs)));
  expect(await took()).toBeUndefined();
  await untilThreadRuns();
  const tookMs = await took();
  expect(tookMs).toBeGreaterThan(0);
  expect(tookMs).toBeLessThan(60_000);
});

it('reports a completed sync exactly once when polled', async () => {
  await untilThreadRuns();
  let reported = 0;
  const untilDone = (): void => {
    while (reported === 0) owner.reportCompleted();
  };
  owner.sync(descriptor, () => reported++);
  // Polling within one event loop turn ensures that no message arrives first.
  untilDone();
  expect(reported).toBe(1);
  await sync();
  owner.reportCompleted();
  expect(reported).toBe(1);
});

it('reports a sync that ran before the thread started exactly once when polled', async () => {
  const reported: number[] = [];
  for (const number of [1, 2]) owner.sync(descriptor, () => reported.push(number));
  owner.reportCompleted();
  expect(reported).toEqual([1]);
  await sync();
  expect(reported).toEqual([1, 2]);
});

it("credits a dead thread's last successful sync to the right request only", async () => {
  const thread = await untilThreadRuns();
  const notify = vi.spyOn(Atomics, 'notify');
  // The spy has the type of another overload.
  const shared = notify.mock.calls[0]?.[0] as unknown as Int32Array;
  notify.mockReturnValue(0);
  vi.spyOn(Atomics, 'store').mockReturnValue(0n);
  const first = sync();
  const second = sync(99_999);
  // Mimic the thread after a sync, just before it posts its message.
  Atomics.add(shared, 1, 1);
  await thread.terminate();
  expect(await first).toBeUndefined();
  owner.reportCompleted();
  expect(await second).toMatchObject({ code: 'EBADF' });
});

it('reports a sync error with its code, both inline and from the thread', async () => {
  expect(await sync(99_999)).toMatchObject({ code: 'EBADF' });
  await untilThreadRuns();
  expect(await sync(99_999)).toMatchObject({ code: 'EBADF', message: expect.stringContaining('fdatasync') });
  expect(await sync()).toBeUndefined();
});

it('fails the running sync if the thread dies, then starts a new thread', async () => {
  const thread = await untilThreadRuns();
  // Drop the request, as if the thread had died before seeing it.
  vi.spyOn(Atomics, 'notify').mockReturnValue(0);
  vi.spyOn(Atomics, 'store').mockReturnValue(0n);
  const lost = sync();
  await thread.terminate();
  expect(await lost).toMatchObject({ message: expect.stringContaining('ended') });
  vi.restoreAllMocks();
  expect(await sync()).toBeUndefined();
  await untilThreadRuns();
});

it('does not report a sync early when the counter wraps at 2^31', async () => {
  owner = new SyncThreadOwner(2 ** 31 - 1);
  await untilThreadRuns();
  const failing = sync(1_000_000);
  owner.reportCompleted();
  expect(await failing).toMatchObject({ code: 'EBADF' });
  expect(await sync()).toBeUndefined();
});
