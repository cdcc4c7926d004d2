import 'reflect-metadata';
import { type JobStore, ScheduleDeclaredError, StoreFailedError } from '@holdfast/contract';
import { type Job, Queue, richCodec } from '@holdfast/core';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { Injectable, Logger, Module, type Type } from '@nestjs/common';
import { LazyModuleLoader } from '@nestjs/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { EventLog } from '../../test/event-log.js';
import { startApp } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { Scheduled } from '../decorators/scheduled.decorator.js';
import { NoProcessorError, ScheduledOptionError } from '../holdfast.errors.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken } from '../holdfast.tokens.js';
import { type HoldfastOptions, type QueueSettings } from '../holdfast-options.js';
import { type ScheduledOptions } from '../processor/processor-metadata.js';
import { WorkerHost } from '../processor/worker-host.js';

const DAILY = { cron: '0 3 * * *' };

/** As in `@nestjs/schedule`. */
enum CronExpression {
  EVERY_DAY_AT_1AM = '0 01 * * *',
}

function processorWith(...all: ScheduledOptions[]): Type {
  @Processor('reports')
  class Reports {
    @Process('sum')
    sum() {}
  }
  const descriptor = Object.getOwnPropertyDescriptor(Reports.prototype, 'sum')!;
  for (const options of all) Scheduled(options)(Reports.prototype, 'sum', descriptor);
  return Reports;
}

/** Closing an application leaves it open, so that the test can inspect it. */
function lastingStore(): JobStore {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  return Object.assign(store, { close: async () => {} });
}

/** A store that already has the queue's rules, so that a start does not write them. */
async function usedStore(): Promise<JobStore> {
  const store = lastingStore();
  await (await start([processorWith(DAILY)], { store, scheduler: false })).app.close();
  return store;
}

async function start(
  providers: NonNullable<Parameters<typeof startApp>[0]['providers']>,
  { store = lastingStore(), ...options }: { store?: JobStore } & Omit<HoldfastOptions, 'store'> = {},
  settings: QueueSettings = {},
) {
  const imports = [HoldfastModule.registerQueue({ name: 'reports', ...settings })];
  // Without history, only the scheduler commits, so its calls can be counted and failed.
  const root = { store: { open: async () => store }, history: false, ...options };
  const { app } = await startApp({ imports, providers }, root);
  const reports: Queue = app.get(getQueueToken('reports'));
  const names = async () => (await reports.schedules()).schedules.map(({ key, job }) => `${key}: ${job.name}`);
  return { app, reports, names };
}

describe('@Scheduled', () => {
  it("writes a likely mistake to the application's log once, as queue.schedule does", async () => {
    const warn = vi.spyOn(Logger.prototype, 'warn');
    onTestFinished(() => warn.mockRestore());
    const { reports } = await start([processorWith({ ...DAILY, zone: 'BST' })]);
    await reports.schedule('other', { ...DAILY, zone: 'AST', name: 'sum' });
    expect(warn.mock.calls.flat().filter((line) => line.startsWith('Schedule'))).toEqual([
      expect.stringContaining('Bangladesh'),
      expect.stringContaining('Alaska'),
    ]);
  });

  it('runs each tick once in two applications that share a log', async () => {
    const ticks: number[] = [];
    @Processor('reports')
    class Reports {
      @Process('sum')
      @Scheduled({ everyMs: 1000, overlap: 'allow' })
      sum({ schedule }: Job) {
        ticks.push(schedule!.tickAtMs);
      }
    }
    const metadata = () => ({ imports: [HoldfastModule.registerQueue({ name: 'reports' })], providers: [Reports] });
    const directory = temporaryDirectory();
    await startApp(metadata(), { directory });
    await startApp(metadata(), { directory });
    await expect.poll(() => ticks.length, { timeout: 15_000 }).toBeGreaterThanOrEqual(3);
    expect(new Set(ticks).size).toBe(ticks.length);
  }, 20_000);

  it('works in any order, repeatedly, under a wrapping decorator and on handlers of several names', async () => {
    const wrap = (_target: object, _key: string, descriptor: PropertyDescriptor) => ({ ...descriptor, value() {} });
    @Processor('reports')
    class Reports extends WorkerHost {
      @Scheduled({ cron: CronExpression.EVERY_DAY_AT_1AM })
      @wrap
      @Process('sum')
      @Scheduled({ ...DAILY, key: 'again' })
      sum() {}

      @Process('mail')
      @Process('fax')
      @Scheduled({ ...DAILY, name: 'fax' })
      send() {}

      @Scheduled({ ...DAILY, key: 'other' })
      process() {}
    }
    const { names } = await start([Reports]);
    expect(await names()).toEqual(['again: sum', 'fax: fax', 'other: other', 'sum: sum']);
  });

  it("uses the queue's name in the store, its defaults and its codec", async () => {
    const payload = new Map([['a', 1n]]);
    const settings = { queueName: 'eu-reports', defaults: { maxAttempts: 2 }, codec: richCodec };
    const { reports } = await start([processorWith({ ...DAILY, payload })], {}, settings);
    expect(await reports.getSchedule('sum')).toMatchObject({ queue: 'eu-reports', job: { maxAttempts: 2, payload } });
    await expect(reports.removeSchedule('sum')).rejects.toThrow(ScheduleDeclaredError);
  });

  it('stores the schedule on the connection of its processor', async () => {
    @Processor('reports', { connection: 'other' })
    class Other {
      @Process('sum')
      @Scheduled({ cron: '@hourly' })
      sum() {}
    }
    const { app } = await startApp({
      imports: [
        HoldfastModule.forRoot({ connection: 'other', store: { open: async () => lastingStore() } }),
        HoldfastModule.registerQueue({ name: 'reports' }, { name: 'reports', connection: 'other' }),
      ],
      providers: [Other, processorWith(DAILY)],
    });
    const cronOn = async (connection?: string) =>
      (await app.get(getQueueToken('reports', connection)).getSchedule('sum'))?.timing.cron;
    expect([await cronOn(), await cronOn('other')]).toEqual([DAILY.cron, '@hourly']);
  });

  it('declares all schedules of a lazily loaded module, or none', async () => {
    @Module({ providers: [processorWith({ ...DAILY, key: 'valid' }, { cron: 'never' })] })
    class Invalid {}
    @Module({ providers: [processorWith(DAILY)] })
    class Valid {}
    const { app, names } = await start([]);
    await expect(app.get(LazyModuleLoader).load(() => Invalid)).rejects.toThrow(ScheduledOptionError);
    await Promise.all([1, 2].map(() => app.get(LazyModuleLoader).load(() => Valid)));
    await expect.poll(names).toEqual(['sum: sum']);
  });
});

describe('the boot fails', () => {
  it.each<[ScheduledOptions[], RegExp]>([
    [[{ cron: '0 0 30 2 *' }], /cron must be/],
    [[{ ...DAILY, zone: 'Mars/Olympus' }], /zone must be/],
    [[{ ...DAILY, timeZone: 'UTC' } as ScheduledOptions], /timeZone/],
    [[{ ...DAILY, priority: -1 }], /priority/],
    [[{ ...DAILY, retryForMs: 5 }], /retryForMs must be/],
    [[{ ...DAILY, key: '' }], /key must be/],
    [['0 3 * * *' as never], /options must be an object/],
    [[{ ...DAILY, name: 'mail' }], /name must be .* handles: "sum", but received 'mail'/],
    [[DAILY, { cron: '@hourly' }], /key must be .*sum.* Reports.sum already has/],
  ])('for %j, naming the method and the field', async (options, problem) => {
    const store = lastingStore();
    const error = await start([processorWith(...options)], { store }).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(ScheduledOptionError);
    expect(error).toMatchObject({ method: 'Reports.sum', message: expect.stringMatching(problem) });
    expect((await new Queue('reports', { store }).schedules()).total).toBe(0);
  });

  it("for a payload that fails the queue's schema, even if the scheduler is off", async () => {
    const schemas = { sum: z.object({ day: z.string() }) };
    const starting = start([processorWith({ ...DAILY, payload: { day: 1 } })], { scheduler: false }, { schemas });
    await expect(starting).rejects.toThrow(/Reports\.sum.*day/);
  });

  it('for a method that handles no job, or whose job name is unknown', async () => {
    @Processor('reports')
    class Forgetful {
      @Scheduled(DAILY)
      sum() {}
    }
    @Processor('reports')
    class Host extends WorkerHost {
      @Scheduled(DAILY)
      process() {}
    }
    @Injectable()
    class Service {
      @Scheduled(DAILY)
      sum() {}
    }
    await expect(start([Forgetful])).rejects.toThrow(/Forgetful\.sum: The method handles no job/);
    await expect(start([Host])).rejects.toThrow(/Host\.process: name must be/);
    await expect(start([Service])).rejects.toThrow(NoProcessorError);
  });
});

describe('the scheduler', () => {
  it('runs between the last bootstrap hook and the first shutdown hook, also without workers', async () => {
    const store = lastingStore();
    const log = new EventLog();
    const look = async () => log.add(`${(await new Queue('reports', { store }).getSchedule('sum'))?.status}`);
    const hooks = { provide: 'hooks', useValue: { onApplicationBootstrap: look, onModuleDestroy: look } };
    const { app } = await start([processorWith(DAILY), hooks], { store, workers: false });
    await look();
    await app.close();
    expect(log.entries).toEqual(['undefined', 'active', 'undeclared']);
  });

  it.each([
    ['scheduler: false', { scheduler: false }, {}],
    ['a read-only store', { workers: false }, { readOnly: { reason: 'A snapshot.' } }],
  ])('does not run with %s', async (_, options, capabilities) => {
    const faults = new FaultInjector(await usedStore());
    Object.assign(faults.store.capabilities, capabilities);
    const { app } = await start([processorWith(DAILY)], { store: faults.store, ...options });
    await app.close();
    const reads = faults.callsTo('entries').filter(([{ namespace }]) => namespace.includes('schedule'));
    expect([...reads, ...faults.callsTo('commit')]).toEqual([]);
  });

  it('logs the first failure of its store and that it repeats, and stores the schedule when it recovers', async () => {
    const logged = vi.spyOn(Logger.prototype, 'error').mockImplementation(() => {});
    onTestFinished(() => logged.mockRestore());
    const faults = new FaultInjector(await usedStore());
    faults.fail('commit', new StoreFailedError('rejected', 'No connection.'), { times: 3 });
    const { names } = await start([processorWith(DAILY)], { store: faults.store });
    await expect.poll(names).toEqual(['sum: sum']);
    expect(logged.mock.calls).toEqual([
      [expect.stringMatching(/^The scheduler cannot .* No connection/)],
      [expect.stringContaining('"scheduler" has failed 3 times in a row')],
    ]);
  }, 10_000);

  it('lets the application start and stop while the store does not respond', async () => {
    const commit = vi.fn(() => new Promise<never>(() => {}));
    const { app } = await start([processorWith(DAILY)], { store: Object.assign(await usedStore(), { commit }) });
    await app.close();
    expect(commit).toHaveBeenCalledOnce();
  }, 15_000);
});
