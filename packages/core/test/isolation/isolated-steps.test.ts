import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defaultCodec, openLogStore, Queue, richCodec, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../log-store/thread/scratch-directory.js';

const file = new URL('handlers/steps.mjs', import.meta.url);

it.each([
  ['thread', defaultCodec, Buffer.from('parcel')],
  ['process', richCodec, new Set([1])],
] as const)(
  'runs steps in a %s, which is free while the job waits',
  { timeout: 60_000 },
  async (isolation, codec, payload) => {
    const store = await openLogStore({ directory: scratchDirectory() });
    const queue = new Queue('work', { store, codec, defaults: { maxAttempts: 1 } });
    const worker = startWorker({ store, queue: 'work', codec, isolation, file, concurrency: 1 });
    onTestFinished(() => worker.close().then(() => store.close()));

    const { id } = await queue.enqueue('order', null);
    await expect.poll(async () => (await queue.steps(id))?.[2]?.state, { timeout: 30_000 }).toBe('waiting');
    const misused = await queue.enqueue('transaction', null);
    await expect(queue.waitFor(misused.id)).rejects.toThrow('"insert" needs the PostgreSQL or MySQL store');
    await queue.send(id, 'yes', payload);
    expect(await queue.waitFor(id)).toEqual({ charge: { calls: 1, at: new Date(0) }, cursor: 5, packed: payload });
  },
);

it.each([
  ['thread', 'hang'],
  ['thread', 'block'],
  ['process', 'block'],
])('kills the %s of a step that would %s past its timeout, and continues in another', async (isolation, name) => {
  const store = await openLogStore({ directory: scratchDirectory() });
  const queue = new Queue('work', { store, defaults: { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 20 } } });
  const worker = startWorker({
    store,
    queue: 'work',
    isolation,
    file: new URL('step-timeouts.mjs', file),
  });
  onTestFinished(() => worker.close().then(() => store.close()));
  const notes = join(scratchDirectory(), 'notes');

  const { id } = await queue.enqueue(name, notes);
  expect(await queue.waitFor(id)).toEqual({ outcomeUnknown: true, isShipping: false });
  expect(await queue.job(id)).toMatchObject({ attempts: 1 });
  expect(readFileSync(notes, 'utf8')).toBe('ship ship ');
  expect(worker.runaways()).toEqual([]);
});

it('runs the cleanups of an isolated handler that is suspended, and reports their errors', async () => {
  const store = await openLogStore({ directory: scratchDirectory() });
  const worker = startWorker({ store, queue: 'work', isolation: 'thread', file });
  onTestFinished(() => worker.close().then(() => store.close()));
  const reported = new Promise((resolve) => worker.on('error', resolve));

  await new Queue('work', { store }).enqueue('lock', null);
  expect(await reported).toMatchObject({ during: 'cleanup', failure: { message: 'Cannot unlock.' } });
});
