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

/** What an application logs about a store that has the first health at boot, and then the others. */
async function linesFor(atBoot: StoreHealth, ...later: StoreHealth[]): Promise<string[]> {
  const lines: string[] = [];
  for (const level of ['log', 'error'] as const) {
    const spy = vi.spyOn(Logger.prototype, level).mockImplementation((line) => void lines.push(`${level}: ${line}`));
    onTestFinished(() => spy.mockRestore());
  }
  const store: LogStore = await openLogStore({ directory: temporaryDirectory() });
  vi.spyOn(store, 'health').mockReturnValue(atBoot);
  const listening = vi.spyOn(store, 'onHealthChange');
  await startAppWith(HoldfastModule.forRoot({ store: { open: async () => store } }), {}, '');
  for (const health of later) for (const [listener] of listening.mock.calls) listener(health);
  return lines.filter((line) => line.includes('The store '));
}

it('says once that the store is full, and when it takes jobs again', async () => {
  expect(await linesFor(OPEN, FULL, FULL, OPEN, OPEN)).toEqual([
    'error: The store is full, and takes no new jobs. Free some space.',
    'log: The store takes jobs again.',
  ]);
});

it('says so of a store that is full at boot, and again when it gets worse', async () => {
  expect(await linesFor(FULL, { ...FULL, detail: 'No jobs are started.' })).toEqual([
    'error: The store is full, and takes no new jobs. Free some space.',
    'error: The store is full, and takes no new jobs. No jobs are started.',
  ]);
});

it('tells of each cause of a failure once, however often the store tries to open itself', async () => {
  const tries = [200, 400, 800].map((ms) => ({ ...FAILED, detail: `No disk. This is tried again in ${ms} ms.` }));
  expect(await linesFor(OPEN, FAILED, ...tries)).toEqual([
    'error: The store has failed. A sync failed.',
    'error: The store has failed. No disk. This is tried again in 200 ms.',
  ]);
});

it('says nothing of a store that is well until it is closed', async () => {
  expect(await linesFor(OPEN, { ...OPEN, status: 'closed' })).toEqual([]);
});
