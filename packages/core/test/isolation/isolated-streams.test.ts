import { defaultCodec, openLogStore, Queue, richCodec, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { scratchDirectory } from '../log-store/thread/scratch-directory.js';
import { follow } from '../streams/stream-fixture.js';

it.each([
  ['thread', defaultCodec],
  ['process', richCodec],
] as const)('streams from a %s as from any handler', { timeout: 60_000 }, async (isolation, codec) => {
  const store = await openLogStore({ directory: scratchDirectory() });
  const queue = new Queue('work', { store, codec, defaults: { backoff: { kind: 'fixed', baseMs: 20 } } });
  const file = new URL('handlers/streams.mjs', import.meta.url);
  const worker = startWorker({ store, queue: 'work', codec, isolation, file, concurrency: 1 });
  onTestFinished(() => worker.close().then(() => store.close()));
  const errors: string[] = [];
  worker.on('error', ({ during }) => errors.push(during));

  const { id } = await queue.enqueue('answer', null);
  const error = { name: 'HttpError', message: 'Overloaded' };
  const values = ['log', { at: new Date(0) }, 'log', 'call 2', { error }, 'done'];
  expect(await follow(queue, id).ended).toMatchObject({ values, end: 'completed', incomplete: true });
  expect(errors).toEqual(['note']);
});

it.each(['thread', 'process'] as const)('keeps the end of a burst in a %s', { timeout: 60_000 }, async (isolation) => {
  const store = await openLogStore({ directory: scratchDirectory() });
  const queue = new Queue('work', { store });
  const file = new URL('handlers/long-stream.mjs', import.meta.url);
  const worker = startWorker({ store, queue: 'work', isolation, file, concurrency: 1 });
  onTestFinished(() => worker.close().then(() => store.close()));

  const { id } = await queue.enqueue('build', { lines: 400 });
  await queue.waitFor(id);
  const { values, dropped, incomplete } = await follow(queue, id).ended;
  expect([values.pop().length, incomplete]).toEqual([3_000_000, false]);
  expect(values.length).toBeGreaterThan(40);
  expect(values.map(Number)).toEqual(Array.from({ length: 400 }, (_, line) => line).slice(dropped));
});
