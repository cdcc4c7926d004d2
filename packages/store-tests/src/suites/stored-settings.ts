import 'reflect-metadata';
import type { JobStore, StoreRetentionOptions } from '@holdfast/contract';
import { Limits } from '@holdfast/core';
import { getStoreToken, HoldfastModule, type QueueSettings, type StoreSource } from '@holdfast/nestjs';
import { Test } from '@nestjs/testing';
import { expect, onTestFinished } from 'vitest';

/** Describes the same store on every call. */
type Source = (options: StoreRetentionOptions) => StoreSource;

/** Above the default, and below `JOBS`. */
const KEPT = 1100;
const JOBS = 1200;
const retention = { completed: { count: KEPT } };
const OPEN = { timeoutMs: 60_000 };

/** @param test registers a test that receives an empty store */
export function exerciseStoredSettings(test: (name: string, run: (source: Source) => Promise<void>) => void): void {
  const workers: Record<string, (source: Source) => Promise<Pick<JobStore, 'close'>>> = {
    "a Nest application's store": (source) => boot(source({ retention })),
    registerQueue: (source) => boot(source({}), { retention }),
    'a store opened without Nest': (source) => source({ retention }).open(OPEN),
  };
  for (const [where, startWorker] of Object.entries(workers)) {
    test(`a process that states no retention follows that of ${where}`, async (source) => {
      const producer = await boot(source({}));
      await (await startWorker(source)).close();
      await complete(producer.store, JOBS);
      await expectKept(producer.store);
      await producer.close();
      const { store } = await boot(source({}));
      await complete(store, 1);
      await expectKept(store);
    });
  }

  test('neither a tool nor a release that fails to boot changes the settings in force', async (source) => {
    const running = await boot(source({ retention }), { limits: { concurrency: JOBS } });
    const none = { retention: { completed: { count: 0 } } };
    await (await source({ ...none, saveRetention: false }).open(OPEN)).close();
    const expectLimit = async () =>
      expect((await new Limits(running.store).declared('q')).limits).toEqual({ concurrency: JOBS });
    const failing = async () => {
      await expectLimit();
      throw new Error('A secret is missing');
    };
    await expect(boot(source(none), { ...none, limits: { concurrency: 1 } }, failing)).rejects.toThrow('A secret');
    await expectLimit();
    await complete(running.store, JOBS);
    await expectKept(running.store);
  });
}

async function boot(source: StoreSource, settings: QueueSettings = {}, onApplicationBootstrap = async () => {}) {
  const app = await Test.createTestingModule({
    imports: [HoldfastModule.forRoot({ store: source }), HoldfastModule.registerQueue({ name: 'q', ...settings })],
    providers: [{ provide: 'hook', useValue: { onApplicationBootstrap } }],
  }).compile();
  const store = app.get<JobStore>(getStoreToken());
  try {
    await app.init();
  } catch (error) {
    // As when the process exits: no shutdown hook runs.
    await store.close();
    throw error;
  }
  onTestFinished(() => app.close());
  return { store, close: () => app.close() };
}

async function complete(store: JobStore, count: number): Promise<void> {
  await store.enqueue(Array.from({ length: count }, () => ({ queue: 'q', name: 'x', payload: '' })));
  for (let left = count; left > 0;) {
    const jobs = await store.claim({ queues: ['q'], limit: 500, leaseMs: 60_000, worker: 'test' });
    await store.ack(jobs);
    left -= jobs.length;
  }
}

function expectKept(store: JobStore): Promise<void> {
  return expect.poll(async () => (await store.queues())[0]?.counts.completed, { timeout: 20_000 }).toBe(KEPT);
}
