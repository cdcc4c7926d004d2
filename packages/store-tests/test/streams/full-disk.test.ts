import { EventEmitter, once } from 'node:events';
import { Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { LogStoreHarness } from '../../../core/test/conformance/log-store-harness.js';
import { SimDisk } from '../../../core/test/sim/sim-disk.js';
import { StreamView, words } from '../../src/streams/stream-view.js';

const KIB = 1024;
const VALUES = words('answer', 10_000);

it.each([
  { when: 'before its first value', stored: [] },
  { when: 'after its first value', stored: VALUES.slice(0, 1) },
])('a job whose stream fills the disk $when completes, with an incomplete stream and one error', async ({ stored }) => {
  const disk = new SimDisk();
  disk.capacityBytes = 320 * KIB;
  const harness = new LogStoreHarness({ disk, diskReserveBytes: 64 * KIB, segmentBytes: 64 * KIB });
  const store = await harness.open();
  onTestFinished(() => store.close());
  const queue = new Queue('answers', { store });
  const { id } = await queue.enqueue('answer', null, { maxAttempts: 1 });
  const events = new EventEmitter();
  const handler = async (_, { stream }) => {
    for (const value of stored) stream(value);
    await once(events, 'full');
    for (const value of VALUES.slice(stored.length)) stream(value);
    return 'answered';
  };
  const worker = startWorker({ store, queue: queue.name, handler });
  onTestFinished(() => worker.close());
  const errors: unknown[] = [];
  worker.on('error', ({ error }) => errors.push(error));
  const live = new StreamView();
  const ended = live.follow(queue, id);
  const afterTime = (read: () => unknown) => expect.poll(() => harness.clock.advance(100).then(read), { interval: 5 });
  await afterTime(() => [live.values, events.listenerCount('full')]).toEqual([stored, 1]);
  while (await queue.enqueue('filler', 'x'.repeat(KIB), { delayMs: 3_600_000 }).catch(() => false));
  events.emit('full');

  await afterTime(() => queue.job(id)).toMatchObject({ state: 'completed', result: 'answered' });
  for (const view of [await ended, await new StreamView().follow(queue, id)]) {
    expect(view).toMatchObject({ values: stored, end: 'completed', incomplete: true });
  }
  expect(errors).toMatchObject([{ code: 'STORE_FULL' }]);
});
