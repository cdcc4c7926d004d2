import { StoreFullError } from '@holdfast/contract';
import { expect, it, vi } from 'vitest';
import { Queue } from '../../src/producer/queue.js';
import { Worker } from '../../src/worker/worker.js';
import { LogStoreHarness } from '../conformance/log-store-harness.js';
import { SimDisk } from '../sim/sim-disk.js';

const KIB = 1024;
const KEPT = { completed: { count: 5 } };

async function smallStore() {
  const disk = new SimDisk();
  disk.capacityBytes = 320 * KIB;
  const retention = { ...KEPT, flows: KEPT };
  const harness = new LogStoreHarness({ disk, retention, diskReserveBytes: 64 * KIB, segmentBytes: 64 * KIB });
  const { clock } = harness;
  const store = await harness.open();
  await clock.advance(100);
  const queue = new Queue('orders', { store });
  /** Enqueues jobs until one is rejected, and returns how many were stored. */
  const fill = async (name: string, bytes: number) => {
    let count = 0;
    while (await queue.enqueue(name, 'x'.repeat(bytes)).catch(() => false)) count++;
    return count;
  };
  const work = (handlers, name = queue.name) => {
    const worker = new Worker({
      store,
      queue: name,
      name,
      clock,
      concurrency: 4,
      leaseMs: 3000,
      handlers,
    });
    worker.on('error', () => {});
    worker.start();
  };
  const pass = async (seconds: number, isDone = () => false) => {
    for (let second = 0; second < seconds && !isDone(); second++) await clock.advance(1000);
  };
  return { disk, harness, store, queue, fill, work, pass };
}

it.each([
  { bytes: 500, into: 'orders' },
  { bytes: 2000, into: 'mail' },
  { bytes: 10_000, into: 'mail' },
])('drains a backlog of jobs of $bytes bytes that spawn into $into', async ({ bytes, into }) => {
  const { store, fill, work, pass } = await smallStore();
  const count = await fill('order', bytes);
  const send = vi.fn();
  let finished = 0;
  const order = async (_job, { step }) => {
    await step.spawn('notify', [new Queue(into, { store }).draft('send', 1)]);
    finished++;
  };
  for (const name of new Set(['orders', into])) work({ order, send }, name);
  await pass(300, () => finished === count);
  expect([finished, send.mock.calls.length]).toEqual([count, count]);
});

it('writes nothing while spawns wait for space, and accepts the messages that jobs wait for', async () => {
  const { disk, store, queue, fill, work, pass } = await smallStore();
  const { id } = await queue.enqueue('review', {});
  await queue.enqueue('review', { key: 'awaited' });
  const count = await fill('order', 1000);
  const unserved = new Queue('unserved', { store });
  const approved = vi.fn();
  work({
    order: (_job, { step }) => step.spawn('notify', [unserved.draft('send', 1)]),
    review: async ({ payload }, { step }) =>
      approved(await step.receive('review', { messages: ['yes'], timeoutMs: 3_600_000, ...payload })),
  });
  await pass(70);
  const { usedBytes } = disk;
  const { compaction } = await store.storage();
  await pass(70);
  expect([disk.usedBytes, (await store.storage()).compaction]).toEqual([usedBytes, compaction]);
  expect((await unserved.counts()).ready).toBeLessThan(count);

  await expect(queue.send({ key: 'other' }, 'yes')).rejects.toThrow(StoreFullError);
  for (const to of [id, { key: 'awaited' }]) expect(await queue.send(to, 'yes')).toBe('stored');
  await pass(2);
  expect(approved).toHaveBeenCalledTimes(2);

  disk.capacityBytes *= 100;
  await pass(10);
  expect(await unserved.counts()).toMatchObject({ ready: count });
});

it('keeps the lease and the result of a step that does not fit, beyond the timeout of its job', async () => {
  const { disk, harness, queue, work, pass } = await smallStore();
  const { id } = await queue.enqueue('order', null, { timeoutMs: 2000, maxAttempts: 1 });
  harness.fillDisk();
  // The store trusts a reading of the free space for a second.
  await pass(1);
  const charge = vi.fn(() => 'r'.repeat(100 * KIB));
  work({ order: async (_job, { step }) => void (await step.run('charge', charge)) });
  await pass(60);
  expect(await queue.job(id)).toMatchObject({ state: 'leased' });
  disk.capacityBytes *= 100;
  await pass(40);
  expect(await queue.job(id)).toMatchObject({ state: 'completed' });
  expect(charge).toHaveBeenCalledOnce();
});
