import { type StoreHealth } from '@holdfast/contract';
import { type LogStore, openLogStore } from '@holdfast/core';
import { Logger } from '@nestjs/common';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startAppWith } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { HoldfastModule } from '../holdfast.module.js';

const OPEN: StoreHealth = { status: 'open', reopened: 0 };
const FULL: StoreHealth = { status: 'full', detail: 'Free some space.', reopened: 0 };
const FAILED: StoreHealth = { status: 'failed', detail: 'A sync failed.', reopened: 0 };

/** The log lines for a store that boots with `atBoot` and then changes to each of `later`. */
async function linesFor(atBoot: StoreHealth, ...later: StoreHealth[]): Promise<string[]> {
  const lines: string[] = [];
  for (const level of ['log', 'error'] as const) {
    const spy = vi.spyOn(Logger.prototype, level).mockImplementation((line) => void lines.push(`${level}: ${line}`));
    onTestFinished(() => spy.mockRestore());
  }
  const store: LogStore = await openLogStore({ directory: temporaryDirectory() });
  vi.spyOn(store, 'health').mockReturnValue(atBoot);
  const listening = vi.spyOn(store, 'onHealthChange');
  await startAppWith(HoldfastModule.forRoot({ store: { open: async () => store } }), {});
  for (const health of later) for (const [listener] of listening.mock.calls) listener(health);
  return lines.filter((line) => line.includes('The store '));
}

it('logs once that the store is full, and again when it recovers', async () => {
  expect(await linesFor(OPEN, FULL, FULL, OPEN, OPEN)).toEqual([
    'error: The store is full and is rejecting new jobs. Free some space.',
    'log: The store is accepting jobs again.',
  ]);
});

it('logs a store that is full at boot, and again when it gets worse', async () => {
  expect(await linesFor(FULL, { ...FULL, detail: 'No jobs are started.' })).toEqual([
    'error: The store is full and is rejecting new jobs. Free some space.',
    'error: The store is full and is rejecting new jobs. No jobs are started.',
  ]);
});

it('logs each cause of failure once, however often the store tries to reopen', async () => {
  const tries = [200, 400, 800].map((ms) => ({ ...FAILED, detail: `No disk. This is tried again in ${ms} ms.` }));
  expect(await linesFor(OPEN, FAILED, ...tries)).toEqual([
    'error: The store has failed. A sync failed.',
    'error: The store has failed. No disk. This is tried again in 200 ms.',
  ]);
});

it('logs nothing for a store that stays healthy until it closes', async () => {
  expect(await linesFor(OPEN, { ...OPEN, status: 'closed' })).toEqual([]);
});

it('logs that request ids are being dropped', async () => {
  const warned = vi.spyOn(Logger.prototype, 'warn').mockImplementation(() => {});
  onTestFinished(() => warned.mockRestore());
  const store = await openLogStore({ directory: temporaryDirectory(), retention: { requestIds: { count: 1 } } });
  await startAppWith(HoldfastModule.forRoot({ store: { open: async () => store } }), {});
  for (const requestId of ['a', 'b']) await store.enqueue([{ queue: 'q', name: 'n', payload: '1' }], { requestId });
  expect(warned).toHaveBeenCalledWith(expect.stringContaining('Raise retention.requestIds.count'));
});
