import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { WorkerClosedError } from '@holdfast/contract';
import { Queue, richCodec } from '@holdfast/core';
import { expect, it, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { InjectQueue } from '../decorators/inject.decorators.js';
import { OnJobEvent } from '../decorators/on-job-event.decorator.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken, getStoreToken } from '../holdfast.tokens.js';
import { HoldfastMetrics } from '../telemetry/holdfast-metrics.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';
import { HoldfastWorkers } from './holdfast-workers.js';

const mail = () => HoldfastModule.registerQueue({ name: 'mail', queueName: 'test-mail', codec: richCodec });

async function setUp(options = {}, metadata = {}) {
  const { app } = await startApp(metadata, options);
  return { app, workers: app.get(HoldfastWorkers), queue: new Queue('sync', { store: app.get(getStoreToken()) }) };
}

it("runs an unregistered queue with the module's around, onFailure and metrics", async () => {
  const storage = new AsyncLocalStorage();
  const seen = [];
  const note = (place) => () => void seen.push(`${place} ${storage.getStore()}`);
  const around = ({ name }, _, work) => storage.run(name, work);
  const { app, workers, queue } = await setUp({ around, onFailure: note('onFailure') });
  await app.get(HoldfastMetrics).text();
  const handler = () => Promise.reject(new Error('No route')).finally(note('handler'));
  for (const _ of [1, 2]) {
    const worker = workers.create({ queue: 'sync', handler, retryOnError: false });
    worker.on('dead', note('listener'));
    worker.on('dead', note('removed'))();
  }
  await queue.enqueue('pull', null);
  await expect.poll(() => seen.toSorted()).toEqual(['handler pull', 'listener pull', 'onFailure pull']);
  await expect.poll(() => app.get(HoldfastMetrics).text()).toMatch(/queue="sync".*outcome="dead".*} 1$/m);
  const series = (await app.get(HoldfastMetrics).text()).match(/^\w+{.*}/gm);
  expect(series).toEqual([...new Set(series)]);
});

it('releases its jobs at shutdown, and cannot be created after that', async () => {
  const { app, workers, queue } = await setUp({ graceMs: 10 });
  const [handler, released] = [vi.fn((_, { signal }) => sleep(60_000, null, { signal })), vi.fn()];
  workers.create({ queue: 'sync', handler }).on('released', () => sleep(20).then(released));
  await queue.enqueue('pull', null);
  await vi.waitFor(() => expect(handler).toHaveBeenCalled());
  await app.close();
  expect(released).toHaveBeenCalledOnce();
  expect(() => workers.create({ queue: 'sync', handler })).toThrow(WorkerClosedError);
});

it('can be drained in a test, closed and created again', async () => {
  const { app, workers, queue } = await setUp({}, { imports: [HoldfastTestingModule] });
  const closed = workers.create({ queue: 'sync', handler: () => 'old' }).close();
  workers.start();
  await closed;
  expect(workers.list()).toEqual([]);
  workers.create({ queue: 'sync', handler: () => 'new' });
  const { id } = await queue.enqueue('pull', null);
  expect(await app.get(HoldfastTesting).drain()).toMatchObject({ completed: 1 });
  expect(await queue.job(id)).toMatchObject({ result: 'new' });
});

it.each(['mail', 'test-mail'])('can be created for %s in a constructor, beside a processor', async (queue) => {
  const unhandled = [];
  @Processor('mail')
  class Mail {
    constructor(
      private readonly workers: HoldfastWorkers,
      @InjectQueue('mail') private readonly mail: Queue,
    ) {
      workers.create({ queue, handlers: { count: ({ payload }) => payload.size } });
      void workers.create({ queue, handler: () => 'closed' }).close();
    }

    async onApplicationBootstrap() {
      expect(this.workers.list()).toMatchObject([{ state: 'idle' }, { state: 'idle' }]);
      expect(await this.mail.waitFor((await this.mail.enqueue('count', new Set())).id)).toBe(0);
    }

    @OnJobEvent('unhandled')
    onUnhandled({ name }) {
      unhandled.push(name);
    }

    @Process('send')
    send() {
      return 'sent';
    }
  }
  const { app } = await setUp({}, { imports: [mail()], providers: [Mail] });
  const producer = app.get(getQueueToken('mail'));
  const run = async (name) => producer.waitFor((await producer.enqueue(name, new Set([1, 2]))).id);
  expect([await run('count'), await run('send')]).toEqual([2, 'sent']);
  await producer.enqueue('typo', null);
  await expect.poll(() => unhandled).toEqual(['typo']);
});

it('can be closed by its own dead listener', async () => {
  const { workers, queue } = await setUp({ graceMs: 60_000, around: (_job, _context, work) => work() });
  const worker = workers.create({ queue: 'sync', retryOnError: false, handler: () => Promise.reject(new Error()) });
  worker.on('dead', () => sleep(1).then(worker.close));
  await queue.enqueue('pull', null);
  await expect.poll(() => workers.list()).toEqual([]);
});

it('can be closed by its own handler, whose job then completes', async () => {
  const { workers, queue } = await setUp({ graceMs: 60_000 });
  const worker = workers.create({ queue: 'sync', handler: () => sleep(1).then(worker.close) });
  const { id } = await queue.enqueue('leave', null);
  await queue.waitFor(id, { signal: AbortSignal.timeout(3000) });
  await expect.poll(() => workers.list()).toEqual([]);
});

it('runs nothing with workers: false', async () => {
  const { workers } = await setUp({ workers: false });
  const worker = workers.create({ queue: 'sync', handler() {} });
  expect(workers.list()).toEqual([]);
  await worker.close();
});

it.each([
  [{ queue: undefined }, /queue/],
  [{ concurrency: 0 }, /concurrency/],
  [{ concurency: 1 }, /concurency/],
  [{ handler: undefined }, /handlers is empty/],
  [{ handlers: { send: undefined } }, /handlers/],
  [{ connection: 'other' }, /other/],
])('rejects %o', async (options, message) => {
  const { workers } = await setUp();
  expect(() => workers.create({ queue: 'sync', handler() {}, ...options })).toThrow(message);
  expect(workers.list()).toEqual([]);
});
