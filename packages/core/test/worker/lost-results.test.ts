import { ResultLostError } from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { Queue } from '../../src/producer/queue.js';
import { Worker } from '../../src/worker/worker.js';
import { LogStoreHarness } from '../conformance/log-store-harness.js';

const RESERVE_BYTES = 128 * 1024;

it('reports a result that was lost to a full disk to the worker and to waitFor, even after a restart', async () => {
  const harness = new LogStoreHarness({ diskReserveBytes: RESERVE_BYTES });
  const store = await harness.open();
  const queue = new Queue('mail', { store });
  const long = await queue.enqueue('long', null);
  const none = await queue.enqueue('none', null);
  await harness.clock.advance(100);
  harness.fillDisk();
  const waited = queue.waitFor(long.id).catch((error: unknown) => error);
  const reported: unknown[] = [];
  const handlers = { long: () => 'r'.repeat(RESERVE_BYTES), none: () => {} };
  const worker = new Worker({ store, queue: 'mail', name: 'tester', clock: harness.clock, concurrency: 1, handlers });
  worker.on('error', ({ during, error, job }) => reported.push([during, job?.id, error]));
  worker.on('completed', ({ job }) => reported.push(['completed', job.id]));
  worker.start();
  await settled();
  await harness.clock.advance(100);

  const lost = new ResultLostError(long.id, 'unknown', { queue: 'mail', name: 'long' });
  expect(reported).toEqual([
    ['result', long.id, new ResultLostError(long.id, 'diskFull', { queue: 'mail', name: 'long' })],
    ['completed', long.id],
    ['completed', none.id],
  ]);
  expect(await waited).toEqual(lost);
  await worker.close();

  const reopened = new Queue('mail', { store: await harness.reopen('killed') });
  expect(await reopened.job(long.id)).toMatchObject({ state: 'completed', attempts: 1, resultLost: true });
  await expect(reopened.waitFor(long.id)).rejects.toEqual(lost);
  expect(await reopened.job(none.id)).not.toHaveProperty('resultLost');
  expect(await reopened.waitFor(none.id)).toBeUndefined();
  await harness.close();
});

it.each([
  ['the codec rejects', () => ({ at: new Map() })],
  ['is too large', () => 'r'.repeat(300 * 1024)],
])('makes waitFor reject for a result that %s', async (_, handler) => {
  const harness = new LogStoreHarness();
  const store = await harness.open();
  const queue = new Queue('mail', { store });
  const { id } = await queue.enqueue('send', null);
  const waited = queue.waitFor(id).catch((error: unknown) => error);
  const reported: string[] = [];
  const worker = new Worker({ store, queue: 'mail', name: 'tester', clock: harness.clock, handler });
  worker.on('error', ({ during }) => reported.push(during));
  worker.on('completed', () => reported.push('completed'));
  worker.start();
  await settled();
  await harness.clock.advance(100);

  expect(reported).toEqual(['result', 'completed']);
  expect(await waited).toEqual(new ResultLostError(id, 'unknown', { queue: 'mail', name: 'send' }));
  await worker.close();
  await harness.close();
});
