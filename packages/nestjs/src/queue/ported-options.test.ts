import { createWorker } from '@holdfast/core';
import { expect, it } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { getQueueToken, HoldfastModule, Processor } from '../index.js';

async function startQueue(settings = {}, providers = []) {
  const { app } = await startApp({ imports: [HoldfastModule.registerQueue({ name: 'mail', ...settings })], providers });
  return app.get(getQueueToken('mail'));
}

it("says what replaces Bull's options of jobs, schedules and workers", async () => {
  const queue = await startQueue();
  for (const [options, hint] of [
    [{ jobId: 'a' }, '(use dedupe: { key }'],
    [{ attempts: 1 }, 'retryOnError: false'],
    [{ removeOnComplete: true }, 'retention: { completed'],
    [{ delay: 5 }, '(use delayMs'],
    [{ backoff: { delay: 5 } }, '(use baseMs)'],
    [{ dedupe: { ttl: 5 } }, '(use windowMs)'],
    [{ id: 'a' }, 'id is unknown. '],
    [{ constructor: 1 }, 'constructor is unknown. '],
  ]) {
    await expect(queue.enqueue('send', null, options)).rejects.toThrow(hint);
  }
  await expect(queue.enqueueMany([{ name: 'send', data: 1 }])).rejects.toThrow('(use payload)');
  await expect(queue.enqueueMany([], { jobId: 'a' })).rejects.toThrow('jobId is unknown. ');
  await expect(queue.schedule('a', { pattern: '* * * * *' })).rejects.toThrow('(use cron)');
  await expect(queue.schedule('a', { jobId: 'a' })).rejects.toThrow("the schedule's key");

  expect(() => createWorker({ store: queue.store, queue: 'mail', handler() {}, lockDuration: 5 })).toThrow(
    '(use leaseMs)',
  );
});

it("says what replaces Bull's options of modules, queues and processors", async () => {
  @Processor('mail', { limiter: {} })
  class Limited {}
  await expect(startQueue({}, [Limited])).rejects.toThrow("(use the queue's limits");
  await expect(startQueue({ defaultJobOptions: {} })).rejects.toThrow('(use defaults)');
  await expect(startQueue({ defaults: { removeOnFail: 5 } })).rejects.toThrow('retention: { dead');
  await expect(startQueue({ limits: { rate: { max: 1, duration: 5 } } })).rejects.toThrow('(use perMs)');
  await expect(startApp({}, { redis: {} })).rejects.toThrow('(use store');
  expect(() => HoldfastModule.forRoot({ connection: { host: 'redis' } })).toThrow('(use store');
});

it('names the queue and the job that exceed a limit', async () => {
  const queue = await startQueue();
  const job = { name: 'send', payload: null };
  const large = 'x'.repeat(1_000_000);
  for (const call of [
    () => queue.enqueue('send', null, { priority: Number.MAX_SAFE_INTEGER }),
    () => queue.enqueue('send', large + large),
    () =>
      queue.enqueueMany([
        { ...job, name: 'other' },
        { ...job, priority: -1 },
      ]),
    () => queue.enqueueMany(Array(10_001).fill(job)),
    () => queue.enqueueMany(Array(17).fill({ ...job, payload: large })),
  ]) {
    await expect(call()).rejects.toThrow('("send" in the queue "mail")');
  }
});
