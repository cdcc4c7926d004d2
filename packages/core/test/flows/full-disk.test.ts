import { StoreFullError } from '@holdfast/contract';
import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { expect, it, onTestFinished } from 'vitest';
import { createCoordinator } from '../../src/coordinator/start-coordinator.js';
import { Queue } from '../../src/producer/queue.js';
import { Flows } from '../../src/producer/start-flows.js';
import { Limits } from '../../src/queue-settings/limits/limits.js';
import { Worker } from '../../src/worker/worker.js';
import { LogStoreHarness } from '../conformance/log-store-harness.js';
import { SimDisk } from '../sim/sim-disk.js';

const KIB = 1024;
const FLOWS = 20;
const CONCURRENCY = 2;
const RESULT = 'r'.repeat(20_000);

/** Runs flows and plain jobs in one queue for a minute, on a disk that has space for only a few results. */
async function runOnFullDisk(options: { group?: string } = {}) {
  const disk = new SimDisk();
  const harness = new LogStoreHarness({ disk, diskReserveBytes: 512 * KIB });
  const { clock } = harness;
  const store = await harness.open();
  const queue = new Queue('q', { store, defaults: { maxAttempts: 1 } });
  const flows = new Flows({ store, clock });
  if (options.group) await new Limits(store).declare({ queues: { q: { groups: { ordered: true } } } });
  for (let count = 0; count < FLOWS; count++) {
    await flows.enqueue({ make: queue.draft('make', 0, options), use: queue.draft('use', 0, { after: ['make'] }) });
  }
  await queue.enqueue('plain', 0, options);
  await clock.advance(100);
  harness.fillDisk();

  const seen = { made: 0, plain: 0, inputs: [] as boolean[], errors: new Set<unknown>() };
  const handlers = {
    make: () => {
      seen.made++;
      return RESULT;
    },
    use: async (_job, context) => void seen.inputs.push((await context.dependencies()).make.result === RESULT),
    plain: () => void seen.plain++,
  };
  const pass = async (seconds: number) => {
    for (let second = 0; second < seconds; second++) await clock.advance(1000);
  };
  const work = async (on = store) => {
    const worker = new Worker({ store: on, queue: 'q', name: 'w', clock, concurrency: CONCURRENCY, handlers });
    worker.on('error', ({ error }) => seen.errors.add(error.code));
    worker.start();
    await pass(60);
    return worker;
  };
  const freeSpace = () => {
    disk.capacityBytes *= 100;
    return pass(10);
  };
  return { harness, store, queue, seen, work, freeSpace, worker: await work() };
}

it('postpones flows instead of dropping results, drains plain jobs, and continues when there is space', async () => {
  const { seen, freeSpace, queue } = await runOnFullDisk();
  expect(seen).toMatchObject({ plain: 1, errors: new Set(['STORE_FULL']) });
  expect(seen.inputs.length).toBeLessThan(FLOWS);
  await freeSpace();
  expect(seen.inputs).toEqual(Array(FLOWS).fill(true));
  expect(seen.made).toBeLessThanOrEqual(FLOWS + 4 * CONCURRENCY);
  expect(await queue.counts()).toMatchObject({ ready: 0, dead: 0 });
});

it('keeps the order of a group behind a postponed job, also through a restart', async () => {
  const { harness, seen, work, worker, freeSpace } = await runOnFullDisk({ group: 'g' });
  await Promise.all([worker.close(), harness.clock.advance(5000)]);
  await work(await harness.reopen('killed'));
  expect(seen.plain).toBe(0);
  await freeSpace();
  expect(seen).toMatchObject({ plain: 1, inputs: Array(FLOWS).fill(true) });
});

it('lets an operator remove postponed jobs, and runs the jobs that replace them', async () => {
  const { store, queue, seen, freeSpace } = await runOnFullDisk();
  const { rows } = await store.browse({ queue: 'q', state: 'ready' }, { limit: FLOWS });
  await store.remove({ ids: rows.map(({ id }) => id) }, { actor: 'operator' });
  await freeSpace();
  await queue.enqueueMany(rows.map(() => ({ name: 'plain', payload: 0 })));
  await freeSpace();
  expect(seen.plain).toBe(1 + FLOWS - seen.inputs.length);
});

it.each(['flows.remove', 'a lower retention.flows'])('frees a full disk through %s', async (way) => {
  const retention = { completed: { count: 0 } };
  const harness = new LogStoreHarness({ retention, segmentBytes: 64 * KIB, diskReserveBytes: 256 * KIB });
  const store = await harness.open();
  onTestFinished(() => harness.close());
  const [queue, flows] = [new Queue('work', { store }), new Flows({ store })];
  const coordinator = createCoordinator({ store, clock: harness.clock });
  const enqueue = (requestId: string) =>
    flows.enqueue({ a: queue.draft('a', null), b: queue.draft('b', null, { after: ['a'] }) }, { requestId });
  for (let count = 0; count < 50; count++) await enqueue(`flow ${count}`);
  for (const result of ['x'.repeat(40 * KIB), '']) {
    const jobs = await store.claim({ queues: ['work'], limit: 50, leaseMs: 60_000, worker: 'test' });
    for (const job of jobs) {
      await store.ack([{ ...job, result }]);
      await coordinator.runUntilIdle();
    }
  }
  await harness.clock.advance(60_000);
  harness.fillDisk();
  await harness.clock.advance(60_000);
  await expect(queue.enqueue('large', 'x'.repeat(200 * KIB))).rejects.toThrow(StoreFullError);

  if (way === 'flows.remove') {
    for (const { id } of (await flows.list()).flows) await flows.remove(id);
  } else {
    const value = JSON.stringify({ ...retention, flows: retention });
    await store.commit?.({ writes: [{ namespace: RETENTION_NAMESPACE, key: retentionKey(), value }], essential: true });
    await coordinator.runUntilIdle();
  }
  expect((await flows.list()).flows).toEqual([]);
  await harness.clock.advance(60_000);
  await expect(queue.enqueue('large', 'x'.repeat(200 * KIB))).resolves.toHaveProperty('id');
});
