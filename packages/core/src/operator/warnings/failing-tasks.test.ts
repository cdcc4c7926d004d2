import { hostname } from 'node:os';
import { backgroundTasksOf, publishedFailures, publishFailures } from '@holdfast/contract/internal';
import { openLogStore, Queue, startOutboxRelay } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../../../test/log-store/thread/scratch-directory.js';
import { failingTasksOf } from './failing-tasks.js';

const PROCESS = `${hostname()}:${process.pid}`;
const SILENT = { log: () => {}, error: () => {} };
const WITHIN = { timeout: 15_000 };

it('lists the failing outbox relay of another member of a shared log, until the relay is closed', async () => {
  const options = { directory: scratchDirectory(), shared: true };
  const dashboard = await openLogStore(options);
  const store = await openLogStore(options);
  onTestFinished(() => store.close().then(() => dashboard.close()));
  backgroundTasksOf(store).logger = SILENT;
  const outbox = { retryRefused: () => Promise.reject(new Error('no such table')) };
  const relay = startOutboxRelay({ queue: new Queue('mail', { store }), outbox, onError: () => {} });
  const failure = { task: 'outbox relay for mail', message: 'no such table' };
  await expect.poll(() => failingTasksOf(dashboard, PROCESS), WITHIN).toMatchObject([{ failure }]);
  expect(await failingTasksOf(store, PROCESS)).toEqual(await failingTasksOf(dashboard, PROCESS));
  await relay.close();
  await expect.poll(() => failingTasksOf(dashboard, PROCESS), WITHIN).toEqual([]);
});

it('drops the failures of a process that no longer renews them', async () => {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  publishFailures(store, 'web:1');
  backgroundTasksOf(store).logger = SILENT;
  const task = backgroundTasksOf(store).create('retention');
  for (let run = 0; run < 3; run++) task.failed(new Error('denied'));
  await expect.poll(() => publishedFailures(store), WITHIN).toMatchObject([{ process: 'web:1' }]);
  await clock.advance(30_000);
  expect(await publishedFailures(store)).toEqual([]);
});
