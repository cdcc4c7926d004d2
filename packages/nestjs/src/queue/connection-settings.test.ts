import { followFakeTimers } from '@holdfast/contract/internal';
import 'reflect-metadata';
import { type JobStore } from '@holdfast/contract';
import { Limits } from '@holdfast/core';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { Logger, Module, type ModuleMetadata } from '@nestjs/common';
import { LazyModuleLoader } from '@nestjs/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { type HoldfastOptions, type QueueSettings } from '../holdfast-options.js';

const RATE = { max: 2, perMs: 1000 };

@Processor('sync')
class Sync {
  @Process('push')
  push() {}
}

/** Closing an application leaves it open, so that the test can inspect it. */
function lastingStore(changes: object = {}): FaultInjector {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  return new FaultInjector<JobStore>(Object.assign(store, { close: async () => {} }, changes));
}

const sync = (settings: QueueSettings = {}) => HoldfastModule.registerQueue({ name: 'sync', ...settings });
const syncAsync = (settings: QueueSettings) =>
  HoldfastModule.registerQueueAsync({ name: 'sync', useFactory: async () => settings });

function start(store: JobStore, imports: ModuleMetadata['imports'], options: Omit<HoldfastOptions, 'store'> = {}) {
  return startApp({ imports: imports!, providers: [Sync] }, { store: { open: async () => store }, ...options });
}

describe.each([
  ['registerQueue', sync],
  ['registerQueueAsync', syncAsync],
])('%s', (_, register) => {
  it('stores the limits under the name in the store, before any claim', async () => {
    const { store, calls } = lastingStore();
    const settings = { queueName: 'eu-sync', limits: { limiters: ['crm'] }, groups: { ordered: true } };
    await start(store, [register(settings), sync()], { limiters: { crm: { rate: RATE } } });
    await expect.poll(() => calls.some(({ method }) => method === 'claim')).toBe(true);
    const methods = calls.map(({ method }) => method);
    expect(methods.indexOf('claim')).toBeGreaterThan(methods.lastIndexOf('commit'));
    expect(await new Limits(store).ofQueue('eu-sync')).toMatchObject({
      groups: { declared: { ordered: true } },
      limiters: [{ name: 'crm', declared: { rate: RATE } }],
    });
  });

  it.each([
    [{ limits: { limiters: ['crn'] } }, /Queue "sync": limits\.limiters\[0\] must be .*'crm'.* received 'crn'/],
    [{ limits: { rate: { max: 1, perMs: 0 } } }, /Queue "sync": limits\.rate\.perMs must be .* received 0/],
    [{ groups: { concurency: 2 } }, /Queue "sync": groups\.concurency is unknown/],
    [{ retention: { dead: { count: -1 } } }, /Queue "sync": retention\.dead\.count must be .* received -1/],
    [{ limit: {} }, /limit is unknown \(did you mean limits\?\)/],
  ])('fails the boot on %j, and writes nothing', async (settings, message) => {
    const faults = lastingStore();
    const boot = async () => start(faults.store, [register(settings)], { limiters: { crm: { rate: RATE } } });
    await expect(boot()).rejects.toThrow(message);
    expect(faults.callsTo('commit')).toEqual([]);
  });

  it('fails the boot if two modules disagree', async () => {
    const imports = [sync({ limits: { concurrency: 1 } }), register({ limits: { concurrency: 2 } })];
    await expect(start(lastingStore().store, imports)).rejects.toThrow('two different values of limits');
  });
});

it('an invalid limiter fails the boot before the store is opened', async () => {
  const open = vi.fn();
  const starting = startApp({}, { store: { open }, limiters: { crm: { rate: { max: 5, per: 1000 } } } });
  await expect(starting).rejects.toThrow('limiters.crm.rate.per is unknown');
  expect(open).not.toHaveBeenCalled();
});

it('an incomplete store fails the boot', async () => {
  const { store } = lastingStore({ limitUsage: undefined });
  await expect(start(store, [sync()])).rejects.toThrow('The store lacks limitUsage.');
});

it('warns once about jobs in a queue that no process handles', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(followFakeTimers());
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => {
    warn.mockRestore();
    vi.useRealTimers();
  });
  const store = memoryStore({ clock: new VirtualClock({ wallMs: Date.now() - 120_000 }), random: new SeededRandom(1) });
  await store.enqueue(['renamed', 'paused', 'elsewhere'].map((queue) => ({ queue, name: 'x', payload: '' })));
  await store.pause('paused', { actor: 'olga' });
  const claim = { queues: ['elsewhere'], names: ['y'], limit: 1, leaseMs: 1000, waitMs: 10_000, worker: 'other' };
  store.claim(claim).catch(() => {});
  await start(store, [sync()]);
  await vi.advanceTimersByTimeAsync(180_000);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('no running process handles: "renamed" (1 ready). ')]]);
});

it('idle queues cost no store calls of their own, and a backlog is checked for unhandled names', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(followFakeTimers());
  const warn = vi.spyOn(Logger.prototype, 'warn').mockReturnValue();
  onTestFinished(() => {
    warn.mockRestore();
    vi.useRealTimers();
  });
  const callsInMinute = async (count: number) => {
    const names = Array.from({ length: count }, (_, index) => `queue-${index}`);
    const providers = names.map((name) => {
      @Processor(name)
      class Idle {
        @Process('push')
        push() {}
      }
      return Idle;
    });
    const { store, calls } = lastingStore();
    const imports = names.map((name) => HoldfastModule.registerQueue({ name }));
    await startApp({ imports, providers }, { store: { open: async () => store }, history: false });
    await vi.advanceTimersByTimeAsync(1000);
    const before = calls.length;
    await vi.advanceTimersByTimeAsync(60_000);
    return { store, count: calls.length - before };
  };
  const [one, many] = [await callsInMinute(1), await callsInMinute(20)];
  expect(many.count).toBe(one.count);
  await many.store.enqueue([{ queue: 'queue-7', name: 'fax', payload: '' }]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('"fax" are waiting in the queue "queue-7"')]]);
});

it('each connection has limiters of its own', async () => {
  const [main, other] = [lastingStore(), lastingStore()];
  const imports = (limiters: string[]) => [
    sync(),
    HoldfastModule.forRootAsync({
      connection: 'other',
      useFactory: () => ({ store: { open: async () => other.store }, limiters: { erp: { concurrency: 1 } } }),
    }),
    HoldfastModule.registerQueue({ name: 'sync', connection: 'other', limits: { limiters } }),
  ];
  await expect(start(main.store, imports(['crm']), { limiters: { crm: { rate: RATE } } })).rejects.toThrow("'crm'");
  expect([...main.callsTo('commit'), ...other.callsTo('commit')]).toEqual([]);
  await start(main.store, imports(['erp']), { history: false });
  expect((await new Limits(other.store).ofQueue('sync')).limiters).toMatchObject([{ limits: { concurrency: 1 } }]);
  expect(JSON.stringify(main.callsTo('commit'))).not.toContain('holdfast.limits');
});

it('a lazily loaded module stores its own limits, and leaves newer ones alone', async () => {
  const { store } = lastingStore();
  const limits = new Limits(store);
  const { app } = await start(store, [sync({ limits: { concurrency: 1 } })]);
  await limits.declare({ queues: { sync: { limits: { concurrency: 9 } } } });
  @Module({ imports: [HoldfastModule.registerQueue({ name: 'late', limits: { rate: RATE } })] })
  class Late {}
  await app.get(LazyModuleLoader).load(() => Late);
  expect(await limits.declared('late')).toEqual({ limits: { rate: RATE } });
  expect(await limits.declared('sync')).toEqual({ limits: { concurrency: 9 } });
});

it('limits that were deleted from the code cause a warning where the queue is processed', async () => {
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => warn.mockRestore());
  const { store } = lastingStore();
  await start(store, [sync({ limits: { concurrency: 1 }, groups: { weight: 2 } })]);
  await start(store, [sync()], { workers: false });
  await start(store, [sync({ groups: {} })]);
  await settled();
  expect(warn.mock.calls).toEqual([
    [expect.stringMatching(/limits: \{"concurrency":1\} .* pass limits: \{\} to clear/)],
    [expect.stringContaining('Removed the groups of the queue "sync" ({"weight":2})')],
  ]);
  expect(await new Limits(store).declared('sync')).toEqual({ limits: { concurrency: 1 } });
});
