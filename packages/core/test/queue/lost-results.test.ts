import { ResultLostError } from '@holdfast/contract';
import { settled } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { Queue } from '../../src/queue/producer/queue.js';
import { Worker } from '../../src/queue/worker/worker.js';
import { LogStoreHarness } from '../conformance/log-store-harness.js';

const RESERVE_BYTES = 128 * 1024;

it('tells the worker and those who ask of a result that had no room, also after a restart', async () => {
  const rig = new LogStoreHarness({ diskReserveBytes: RESERVE_BYTES });
  const store = await rig.open();
  const queue = new Queue('mail', { store });
  const long = await queue.enqueue('long', null);
  const none = await queue.enqueue('none', null);
  await rig.clock.advance(100);
  rig.fillDisk();
  const waited = queue.waitFor(long.id).catch((error: unknown) => error);
  const told: unknown[] = [];
  const handlers = { long: () => 'r'.repeat(RESERVE_BYTES), none: () => {} };
  const worker = new Worker({ store, queue: 'mail', name: 'tester', clock: rig.clock, concurrency: 1, handlers });
  worker.on('error', ({ during, error, job }) => told.push([during, job?.id, error]));
  worker.on('completed', ({ job }) => told.push(['completed', job.id]));
  worker.start();
  await settled();
  await rig.clock.advance(100);

  const lost = new ResultLostError(long.id);
  expect(told).toEqual([
    ['result', long.id, new ResultLostError(long.id, 'diskFull')],
    ['completed', long.id],
    ['completed', none.id],
  ]);
  expect(await waited).toEqual(lost);
  await worker.close();

  const reopened = new Queue('mail', { store: await rig.reopen('killed') });
  expect(await reopened.job(long.id)).toMatchObject({ state: 'completed', attempts: 1, resultLost: true });
  await expect(reopened.waitFor(long.id)).rejects.toEqual(lost);
  expect(await reopened.job(none.id)).not.toHaveProperty('resultLost');
  expect(await reopened.waitFor(none.id)).toBeUndefined();
  await rig.close();
});

it.each([
  ['the codec refuses', () => ({ at: new Map() })],
  ['is too large', () => 'r'.repeat(300 * 1024)],
])('tells those who ask of a result that %s', async (_, handler) => {
  const rig = new LogStoreHarness();
  const store = await rig.open();
  const queue = new Queue('mail', { store });
  const { id } = await queue.enqueue('send', null);
  const waited = queue.waitFor(id).catch((error: unknown) => error);
  const told: string[] = [];
  const worker = new Worker({ store, queue: 'mail', name: 'tester', clock: rig.clock, handler });
  worker.on('error', ({ during }) => told.push(during));
  worker.on('completed', () => told.push('completed'));
  worker.start();
  await settled();
  await rig.clock.advance(100);

  expect(told).toEqual(['result', 'completed']);
  expect(await waited).toEqual(new ResultLostError(id));
  await worker.close();
  await rig.close();
});
