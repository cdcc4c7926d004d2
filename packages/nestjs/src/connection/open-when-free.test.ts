import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { Logger } from '@nestjs/common';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BootStores } from './boot-stores.js';
import { openWhenFree } from './open-when-free.js';
import { StoreLocation } from './store-location.js';

const store = {} as JobStore;
const other = process.pid + 1;
const location = new StoreLocation('/data/queue', BootStores.of({}));

function heldBy(pid: number): StoreLockedError {
  return new StoreLockedError('/data/queue', pid);
}

function quietLogger() {
  const logger = new Logger('Holdfast');
  return { logger, warn: vi.spyOn(logger, 'warn').mockReturnValue() };
}

it('opens after the other process exits, and logs the wait once', async () => {
  const { logger, warn } = quietLogger();
  const open = vi.fn<() => Promise<JobStore>>().mockResolvedValue(store);
  open.mockRejectedValueOnce(heldBy(other)).mockRejectedValueOnce(heldBy(other));
  expect(await openWhenFree(open, location, 60_000, logger)).toBe(store);
  expect(open).toHaveBeenCalledTimes(3);
  expect(warn.mock.calls).toEqual([
    [`/data/queue is in use by process ${other}. Waiting up to 60000 ms for it to be released.`],
  ]);
});

it('repeats a long wait as a process warning, which the testing logger cannot drop', async () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => emitWarning.mockRestore());
  const open = async () => (emitWarning.mock.calls.length > 0 ? store : Promise.reject(heldBy(other)));
  await openWhenFree(open, location, 30_000, quietLogger().logger);
  expect(emitWarning.mock.calls).toMatchObject([
    [expect.stringContaining(`in use by process ${other}`), { code: 'STORE_LOCKED' }],
  ]);
});

it("throws the store's error when the wait times out", async () => {
  const open = vi.fn<() => Promise<JobStore>>().mockRejectedValue(heldBy(other));
  await expect(openWhenFree(open, location, 150, quietLogger().logger)).rejects.toThrow(StoreLockedError);
  expect(open.mock.calls.length).toBeGreaterThan(1);
});

it.each([
  ['lockWaitMs is 0', heldBy(other), 0],
  ['a store outside any application holds the lock in this process', heldBy(process.pid), 60_000],
  ['the error is not a lock conflict', new Error('no such disk'), 60_000],
])('fails immediately when %s', async (_case, error, lockWaitMs) => {
  const { logger, warn } = quietLogger();
  const open = vi.fn<() => Promise<JobStore>>().mockRejectedValue(error);
  await expect(openWhenFree(open, location, lockWaitMs, logger)).rejects.toBe(error);
  expect(open).toHaveBeenCalledTimes(1);
  expect(warn).not.toHaveBeenCalled();
});
