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
