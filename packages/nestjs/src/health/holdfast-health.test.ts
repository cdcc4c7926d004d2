import { type JobStore, type StoreHealth } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { Controller, Get, Module } from '@nestjs/common';
import { HealthCheckService, TerminusModule } from '@nestjs/terminus';
import { Test } from '@nestjs/testing';
import supertest from 'supertest';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startApp, startAppWith } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { logStore } from '../connection/log-store.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken, HOLDFAST_STORE } from '../holdfast.tokens.js';
import { HoldfastHealth } from './holdfast-health.js';

@Processor('mail')
class Mailer {
  @Process('send')
  send() {}
}

const metadata = { imports: [HoldfastModule.registerQueue({ name: 'mail' })], providers: [Mailer] };

/** A log store whose health and claims the test can make fail. */
async function faultyStore() {
  const store = await openLogStore({ directory: temporaryDirectory() });
  const faults: { health?: StoreHealth; claim?: Error; entries?: Error } = {};
  const faulty = new Proxy<JobStore>(store, {
    get(target, key) {
      if (key === 'health') return () => faults.health ?? target.health();
      if (key === 'claim' && faults.claim !== undefined) return () => Promise.reject(faults.claim);
      if (key === 'entries')
        return (query) => (query.due && faults.entries ? Promise.reject(faults.entries) : target.entries!(query));
      const value: unknown = Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  return { faults, root: HoldfastModule.forRoot({ store: { open: async () => faulty } }) };
}

it('lists the warnings of a store, and stays up', async () => {
  const { faults, root } = await faultyStore();
  const { app } = await startAppWith(root, metadata);
  faults.health = { status: 'open', reopened: 0, warnings: ['Another application uses this store.'] };
  expect(await app.get(HoldfastHealth).check()).toMatchObject({ status: 'up', warnings: faults.health.warnings });
});

it('is up while stores are open and workers claim', async () => {
  const { app } = await startApp(metadata);
  expect(await app.get(HoldfastHealth).check({ oldestReadyMsMax: 60_000 })).toEqual({
    status: 'up',
    problems: [],
    stores: { default: expect.objectContaining({ status: 'open' }) },
    workers: { mail: 'working' },
  });
});

it("is down while a store is not open, and includes the store's detail", async () => {
  const { faults, root } = await faultyStore();
  const { app } = await startAppWith(root, metadata);
  faults.health = { status: 'failed', detail: 'the disk is gone', reopened: 0 };
  expect(await app.get(HoldfastHealth).check()).toMatchObject({
    status: 'down',
    problems: ['the store "default" is failed: the disk is gone'],
  });
  delete faults.health;
  expect(await app.get(HoldfastHealth).check()).toMatchObject({ status: 'up' });
});

it('is down when a worker cannot claim, even if the store reports open', async () => {
  const { faults, root } = await faultyStore();
  faults.claim = new Error('refused');
  const { app } = await startAppWith(root, metadata);
  const health = app.get(HoldfastHealth);
  await expect.poll(() => health.check()).toMatchObject({ status: 'down', workers: { mail: 'failing' } });
  expect((await health.check()).problems[0]).toMatch(/worker of the queue "mail" cannot claim/);
  delete faults.claim;
  await expect
    .poll(() => health.check(), { timeout: 10_000 })
    .toMatchObject({ status: 'up', workers: { mail: 'working' } });
});

it('is down while the scheduler and the flow coordinator keep failing', async () => {
  const { faults, root } = await faultyStore();
  faults.entries = new Error('denied');
  const { app } = await startAppWith(root, metadata);
  const problems = async () => (await app.get(HoldfastHealth).check()).problems.toSorted();
  await expect
    .poll(problems, { timeout: 10_000 })
    .toEqual([
      'the background task "flow coordinator" of the store "default" keeps failing: denied',
      'the background task "scheduler" of the store "default" keeps failing: denied',
    ]);
  delete faults.entries;
  await expect.poll(problems, { timeout: 10_000 }).toEqual([]);
});

it('is down when a job waits for too long, unless its queue is paused', async () => {
  const { app } = await startApp(metadata);
  const store = app.get<JobStore>(HOLDFAST_STORE);
  await app.get(getQueueToken('mail')).enqueue('fax', null);
  const health = app.get(HoldfastHealth);
  await expect.poll(() => health.check({ oldestReadyMsMax: 0 })).toMatchObject({ status: 'down' });
  const { problems } = await health.check({ oldestReadyMsMax: 0 });
  expect(problems).toEqual([
    expect.stringMatching(/^a job in the queue "mail" has waited \d+ ms, which exceeds the limit of 0 ms$/),
  ]);
  await store.pause('mail', { actor: 'test' });
  expect(await health.check({ oldestReadyMsMax: 0 })).toMatchObject({ status: 'up' });
});

it('responds through Terminus with 200, or with 503 and the problems', async () => {
  @Controller('health')
  class HealthController {
    constructor(
      private readonly health: HealthCheckService,
      private readonly holdfast: HoldfastHealth,
    ) {}

    @Get()
    check() {
      return this.health.check([() => this.holdfast.isHealthy('queues', { oldestReadyMsMax: 0 })]);
    }
  }
  @Module({ imports: [TerminusModule.forRoot({ logger: false })], controllers: [HealthController] })
  class HealthModule {}
  const root = HoldfastModule.forRoot({ store: logStore({ directory: temporaryDirectory() }) });
  const builder = Test.createTestingModule({
    imports: [root, HealthModule, ...metadata.imports],
    providers: metadata.providers,
  });
  const app = (await builder.compile()).createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  await app.init();
  const http = supertest(app.getHttpServer());
  const well = await http.get('/health');
  expect([well.status, well.body.info.queues]).toEqual([200, expect.objectContaining({ status: 'up' })]);
  await app.get(getQueueToken('mail')).enqueue('fax', null);
  await expect.poll(async () => (await http.get('/health')).status).toBe(503);
  const ill = await http.get('/health');
  expect(ill.body.error.queues.problems).toEqual([expect.stringContaining('"mail"')]);
});

it('reports a failure to Terminus 10 by rejecting', async () => {
  const { app } = await startApp({ ...metadata, providers: [...metadata.providers, class HealthCheckExecutor {}] });
  const indicate = () => app.get(HoldfastHealth).isHealthy('queues');
  expect(await indicate()).toMatchObject({ queues: { status: 'up' } });
  await app.close();
  await expect(indicate()).rejects.toMatchObject({ isHealthCheckError: true, causes: { queues: { status: 'down' } } });
});

it('lists every stalled queue, but searches only the first few', async () => {
  const store = await openLogStore({ directory: temporaryDirectory() });
  const { app } = await startAppWith(HoldfastModule.forRoot({ store: { open: async () => store } }), {});
  await store.enqueue(Array.from({ length: 100 }, (_, queue) => ({ queue: `${queue}`, name: 'sync', payload: '1' })));
  const check = async () => (await app.get(HoldfastHealth).check({ oldestReadyMsMax: 1 })).problems;
  await expect.poll(check).toHaveLength(100);
  const browse = vi.spyOn(store, 'browse');
  await check();
  expect(browse).toHaveBeenCalledTimes(10);
});
