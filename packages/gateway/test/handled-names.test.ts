import { backgroundTasksOf } from '@holdfast/contract/internal';
import { Queue, startWorker } from '@holdfast/core';
import { describe, expect, type TestContext, test, vi } from 'vitest';
import { Client, numberOf, reserved } from './beanstalk/client.js';
import { openStore, STORE_KINDS, serve } from './harness.js';

async function start(context: TestContext, { kind = 'log', queues = '*', host = {} } = {}) {
  const store = await openStore(context, kind);
  const gateway = await serve(context, { store, ...host }, { queues, sqs: undefined });
  const warn = vi.fn();
  Object.assign(backgroundTasksOf(store).logger, { warn });
  const client = new Client(gateway.beanstalkPort);
  context.onTestFinished(() => void client.socket.destroy());
  await client.pipeline('use q', 'watch q');
  const queue = new Queue('q', { store });
  const add = async (name: string) => numberOf((await queue.enqueue(name, 1)).id);
  /** Runs a worker until the store has listed it. */
  const workOnce = async (handlers: object) => {
    const worker = startWorker({ store, queue: 'q', ...handlers });
    await expect.poll(() => store.workers()).toContainEqual(expect.objectContaining({ name: worker.name }));
    await worker.close();
  };
  return { store, queue, client, warn, add, workOnce };
}

describe('without names, clients', () => {
  test.for(STORE_KINDS)('leave the jobs of a worker that has stopped: %s', async (kind, context) => {
    const { client, add, workOnce } = await start(context, { kind });
    await workOnce({ handlers: { thumbnail() {} } });
    await add('thumbnail');
    const classify = await add('classify');
    const replies = await client.pipeline('reserve-with-timeout 0', 'reserve-with-timeout 0');
    expect(replies).toEqual([reserved(classify, '1'), 'TIMED_OUT']);
  });

  test('leave the jobs of a worker that started while they waited', async (context) => {
    const { store, queue, client, add, workOnce } = await start(context);
    const reply = client.send('reserve');
    await expect.poll(() => store.workers()).toMatchObject([{ waiting: true }]);
    const [{ lastSeenAtMs }] = await store.workers();
    await workOnce({ handlers: { thumbnail() {} } });
    await vi.waitUntil(() => Date.now() - lastSeenAtMs > 100);
    await add('thumbnail');
    const classify = await add('classify');
    expect(await reply).toBe(reserved(classify, '1'));
    expect(await Array.fromAsync(queue.jobs({ name: 'thumbnail' }))).toMatchObject([{ state: 'ready', attempts: 0 }]);
  });

  test('claim nothing beside a catch-all, but still delete and kick jobs by id', async (context) => {
    const { queue, client, warn } = await start(context, { host: { processors: () => [{ queues: ['q'] }] } });
    const [deleted, kicked] = [await client.put('1', '0 600 60'), await client.put('2', '0 600 60')];
    expect(await client.pipeline(`delete ${deleted}`, `kick-job ${kicked}`)).toEqual(['DELETED', 'KICKED']);
    expect(warn).not.toHaveBeenCalled();
    const replies = await client.pipeline('reserve-with-timeout 0', 'watch other', 'reserve-with-timeout 0');
    expect([replies[0], replies[2], (await queue.counts()).ready]).toEqual(['TIMED_OUT', 'TIMED_OUT', 1]);
    expect(await client.stats('stats-tube q')).toMatchObject({ 'current-jobs-ready': '1' });
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/receive no jobs from the queue "q".*names/)]]);
  });

  test('get a name from the tubes in which nobody else handles it', async (context) => {
    const processors = () => [{ queues: ['q'], names: ['resize'] }];
    const { store, client, add } = await start(context, { host: { processors } });
    await add('resize');
    const { id } = await new Queue('other', { store }).enqueue('resize', 2);
    const replies = await client.pipeline('watch other', 'reserve-with-timeout 0', 'reserve-with-timeout 0');
    expect(replies.slice(1)).toEqual([reserved(numberOf(id), '2'), 'TIMED_OUT']);
  });
});

test('clients receive a listed name that the application handles too', async (context) => {
  const host = { processors: () => [{ queues: ['q'] }] };
  const { client, add, warn } = await start(context, { host, queues: { q: { names: ['resize'] } } });
  const resize = await add('resize');
  expect([await client.send('reserve-with-timeout 0'), warn.mock.calls]).toEqual([reserved(resize, '1'), []]);
});
