import { EventEmitter, once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { eraseDeletedData, openLogStore, Queue, startWorker } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { backupFixture, copied } from '../../../core/test/log-store/backup/backup-fixture.js';
import { killWhileStreaming } from '../../src/steps/killed-workers.js';
import { startStreamingJob } from '../../src/streams/half-done-job.js';
import { StreamView, words } from '../../src/streams/stream-view.js';

it('a stream survives the kill of the worker that owns the log', async () => {
  const options = { directory: backupFixture().path('log'), shared: true, diskReserveBytes: 0 };
  await killWhileStreaming({ module: '@holdfast/core', open: 'openLogStore', options }, () => openLogStore(options));
});

it('a half-done job and its reader continue after a restore', async () => {
  const { open, restore } = backupFixture();
  const original = await open('original');
  const finish = await startStreamingJob(original);
  await original.close();
  await restore('restored');
  await finish(await open('restored', null));
});

it('a reader that got further than the backup does not join two answers', async () => {
  const { open, restore } = backupFixture();
  const events = new EventEmitter();
  function work(store, answer: () => Promise<string[]>) {
    const handler = async (_, { step, stream }) => {
      await step.run('plan', () => stream('plan'));
      await step.run('answer', async () => {
        stream('Dear');
        for (const value of await answer()) stream(value);
      });
    };
    const worker = startWorker({ store, queue: 'answers', handler });
    onTestFinished(() => worker.close());
    return new Queue('answers', { store });
  }
  const store = await open('original');
  const original = work(store, () => once(events, 'answer'));
  const { id } = await original.enqueue('answer', null, { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 0 } });
  const reader = await new StreamView().followTo(original, id, 'Dear');
  await copied(store);
  const counts = [2, 3, 6];
  for (const count of counts) await restore(`restored ${count}`);
  events.emit('answer', ...words('old', 3));
  expect((await reader.follow(original, id)).values).toHaveLength(5);

  for (const count of counts) {
    const restored = work(await open(`restored ${count}`, null), async () => words('new', count));
    await restored.waitFor(id);
    const expected = { values: ['plan', 'Dear', ...words('new', count)], incomplete: false };
    expect(await reader.copy().follow(restored, id)).toMatchObject(expected);
  }
});

it('an erasure leaves nothing of the stream of a removed job in the files', async () => {
  const { open, path } = backupFixture();
  const store = await open('log', null);
  const queue = new Queue('answers', { store });
  const handler = ({ attempt }, { stream }) => {
    for (const value of words(`secret of attempt ${attempt}`, 1000)) stream(value);
    if (attempt === 1) throw new Error('Overloaded.');
  };
  const worker = startWorker({ store, queue: queue.name, handler });
  const { id } = await queue.enqueue('answer', null, { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 0 } });
  await queue.waitFor(id).finally(() => worker.close());
  const filesWithSecret = () =>
    readdirSync(path('log')).filter(
      (name) => name.endsWith('.segment') && readFileSync(path('log', name)).includes('secret'),
    );
  expect(filesWithSecret()).not.toEqual([]);
  await queue.remove([id]);
  await eraseDeletedData(store);
  expect(filesWithSecret()).toEqual([]);
});
