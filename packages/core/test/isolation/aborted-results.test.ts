import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Queue, startWorker } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { expectWarnings } from '../expect-warnings.js';
import { scratchDirectory } from '../log-store/thread/scratch-directory.js';

const file = new URL('handlers/aborted-results.mjs', import.meta.url);

it.each([
  ['thread', 'handler', { state: 'ready', attempts: 0 }],
  ['process', 'step', { state: 'ready', attempts: 0 }],
  ['thread', 'checkpoint', { state: 'ready', attempts: 0 }],
  ['process', 'checkpoint', { state: 'ready', attempts: 0 }],
  ['thread', 'unread', { state: 'completed', result: 'whole' }],
] as const)('discards only a result that a shutdown may have cut short (%s, %s)', async (isolation, name, expected) => {
  if (name === 'checkpoint') expectWarnings('The step "send" of work/checkpoint called checkpoint() after');
  // The clock stands still after the abort, so the isolate is never killed.
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const queue = new Queue('work', { store });
  const folder = scratchDirectory();
  const { id } = await queue.enqueue(name, folder);
  const options = { isolation, file };
  const worker = startWorker({ store, clock, queue: 'work', ...options });
  await expect.poll(() => existsSync(join(folder, 'started'))).toBe(true);

  const closed = worker.close({ graceMs: 10 });
  await clock.advance(20);
  writeFileSync(join(folder, 'aborted'), '');
  await expect.poll(() => queue.job(id)).toMatchObject(expected);
  expect(JSON.stringify(await store.job(id)).includes('A result was discarded')).toBe(name !== 'unread');
  expect(JSON.stringify(await queue.steps(id))).not.toContain('fragment');
  await Promise.all([closed, clock.advance(5000)]);
  await store.close();
});
