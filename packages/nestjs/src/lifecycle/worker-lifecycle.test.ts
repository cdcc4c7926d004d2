import { followFakeTimers } from '@holdfast/contract/internal';
import 'reflect-metadata';
import { setTimeout as pause } from 'node:timers/promises';
import { type Job, Queue, type StepContext } from '@holdfast/core';
import { type DynamicModule, type INestApplicationContext, Inject, Logger, type Provider } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { EventLog } from '../../test/event-log.js';
import { startApp, storeIn } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { type StoreSource } from '../connection/store-source.js';
import { InjectQueue } from '../decorators/inject.decorators.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken } from '../holdfast.tokens.js';
import { HoldfastTestingModule } from '../testing/holdfast-testing.module.js';
import { HoldfastWorkers } from '../worker/holdfast-workers.js';
import { STALLED_HOOK_MS } from './hook-waits.js';

@Processor('mail', { concurrency: 2 })
class Mailer {
  constructor(
    @InjectQueue('mail') private readonly mail: Queue,
    @Inject(EventLog) private readonly log: EventLog,
  ) {}

  @Process('backlog')
  async backlog() {
    this.log.add('job began');
    await pause(20);
    this.log.add('job ended');
  }

  @Process('echo')
  echo({ payload }: Job) {
    this.log.add('echoed');
    return payload;
  }

  @Process('parent')
  parent() {
    return resultOf(this.mail, 'echo', 'from the child');
  }
}

async function resultOf(mail: Queue, name: string, payload: unknown = null): Promise<unknown> {
  return mail.waitFor((await mail.enqueue(name, payload)).id);
}

/** A provider with one lifecycle hook. */
function hook(name: string, run: (mail: Queue, log: EventLog) => unknown): Provider {
  return {
    provide: Symbol(name),
    inject: [getQueueToken('mail'), EventLog],
    useFactory: (mail: Queue, log: EventLog) => ({ [name]: () => run(mail, log) }),
  };
}

function spyOnWarnings() {
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => warn.mockRestore());
  return warn;
}

function moduleWith(metadata: Omit<DynamicModule, 'module'>): DynamicModule {
  return { module: class Feature {}, ...metadata };
}

async function storeWithBacklog(directory?: string): Promise<StoreSource> {
  const store = await storeIn(directory).open({ timeoutMs: 60_000 });
  await new Queue('mail', { store }).enqueueMany(Array.from({ length: 500 }, () => ({ name: 'backlog', payload: 0 })));
  return { open: async () => store };
}

const mail = () => HoldfastModule.registerQueue({ name: 'mail', isGlobal: true });

describe.each<[string, (root: DynamicModule) => Promise<INestApplicationContext>]>([
  ['an HTTP application', async (root) => (await NestFactory.create(root, { logger: false })).init()],
  ['an application context', (root) => NestFactory.createApplicationContext(root, { logger: false })],
  ['a testing module', async (root) => (await Test.createTestingModule({ imports: [root] }).compile()).init()],
])('in %s', (_, start) => {
  it('jobs run only between the last bootstrap hook and the first destroy hook, wherever the hooks are', async () => {
    const log = new EventLog();
    const slow = (name: string) => hook(name, () => pause(20).then(() => log.add(name)));
    const providers = () => [
      slow('onApplicationBootstrap'),
      hook('onModuleDestroy', () => log.add('destroying')),
      slow('onModuleDestroy'),
    ];
    const app = await start(
      moduleWith({
        imports: [
          moduleWith({
            global: true,
            providers: [{ provide: EventLog, useValue: log }, ...providers()],
            exports: [EventLog],
          }),
          moduleWith({ providers: providers(), imports: [moduleWith({ providers: providers() })] }),
          HoldfastModule.forRoot({ store: await storeWithBacklog(temporaryDirectory()) }),
          mail(),
          moduleWith({ global: true, providers: providers() }),
        ],
        providers: [Mailer, ...providers()],
      }),
    );
    await log.seen('job began', 3);
    await app.close();
    expect(log.entries.indexOf('job began')).toBe(5);
    expect(log.entries.slice(log.entries.indexOf('destroying')).filter((entry) => entry.startsWith('job'))).toEqual([]);
    expect(log.entries.filter((entry) => entry === 'job ended')).toHaveLength(
      log.entries.filter((entry) => entry === 'job began').length,
    );
  });
});

describe.each(['onApplicationBootstrap', 'onModuleDestroy', 'beforeApplicationShutdown'])('%s', (name) => {
  /** The events between the start and the end of the hook, in an application with a backlog. */
  async function duringHook(run: (mail: Queue, log: EventLog) => Promise<unknown>): Promise<string[]> {
    let during: string[] = [];
    const waiting = hook(name, async (mail, log) => {
      const start = log.entries.length;
      const result = await run(mail, log);
      during = [...log.entries.slice(start), String(result)];
    });
    const store = await storeWithBacklog();
    const { app } = await startApp({ imports: [mail()], providers: [Mailer, waiting] }, { store });
    await app.close();
    return during;
  }

  it('can wait for a job, and for the job that this one waits for, while other jobs stay queued', async () => {
    expect(await duringHook((mail) => resultOf(mail, 'parent'))).toEqual(['echoed', 'from the child']);
  });

  it('runs no more jobs once its wait has ended', async () => {
    const during = await duringHook(async (mail) => {
      await resultOf(mail, 'echo');
      await mail.enqueue('echo', null);
      await pause(50);
      return 'done';
    });
    expect(during).toEqual(['echoed', 'done']);
  });

  it('can poll a job', async () => {
    const during = await duringHook(async (mail) => {
      const { id } = await mail.enqueue('echo', null);
      while ((await mail.job(id))?.state !== 'completed') await pause(5);
      return 'done';
    });
    expect(during).toEqual(['echoed', 'done']);
  });

  it('starts no job by being slow, and gets a warning that names waitFor', async () => {
    const warn = spyOnWarnings();
    onTestFinished(() => void vi.useRealTimers());
    const during = await duringHook(async (mail) => {
      vi.useFakeTimers({ toFake: ['setTimeout'] });
      onTestFinished(followFakeTimers());
      const enqueued = mail.enqueue('echo', null);
      vi.advanceTimersByTime(STALLED_HOOK_MS);
      vi.useRealTimers();
      await enqueued;
      await pause(100);
      return 'done';
    });
    expect(during).toEqual(['done']);
    expect(warn).toHaveBeenCalledWith(expect.stringMatching(/enqueued a "echo" job.*queue\.waitFor/));
  });
});

describe.each(['onApplicationBootstrap', 'onModuleDestroy'])('%s and a job that spawns others', (name) => {
  @Processor('mail')
  class Campaigns {
    @Process('campaign')
    campaign(_: Job, { step }: StepContext) {
      return step.spawn('lists', [{ queue: 'mail', name: 'list', payload: null }]);
    }

    @Process('list')
    list(_: Job, { step }: StepContext) {
      return step.spawn('letters', [{ queue: 'mail', name: 'letter', payload: null }]);
    }

    @Process('letter')
    letter() {}

    @Process('other')
    other() {}
  }

  async function poll(mail: Queue, id: string) {
    while ((await mail.job(id))?.state !== 'completed') await pause(5);
  }

  it.each([
    ['waitFor', (mail: Queue, id: string) => mail.waitFor(id)],
    ['polling', poll],
  ])('ends with %s, and starts no other job', async (_, wait) => {
    const waiting = hook(name, async (mail, log) => {
      const other = await mail.enqueue('other', null);
      await wait(mail, (await mail.enqueue('campaign', null)).id);
      log.add((await mail.job(other.id))!.state);
    });
    const { app, log } = await startApp({ imports: [mail()], providers: [Campaigns, waiting] });
    await app.close();
    expect(log.entries).toEqual(['ready']);
  });
});

it.each(['onModuleDestroy', 'beforeApplicationShutdown'])('%s can poll until the queue is empty', async (name) => {
  const draining = hook(name, async (mail, log) => {
    await mail.enqueue('echo', null);
    while ((await mail.counts()).completed === 0) await pause(5);
    log.add('drained');
  });
  const { app, log } = await startApp({ imports: [mail()], providers: [Mailer, draining] });
  await app.close();
  expect(log.entries).toEqual(['echoed', 'drained']);
});

it('reading the counts during the boot starts no job, and causes one warning that names waitFor', async () => {
  const warn = spyOnWarnings();
  const gauge = hook('onApplicationBootstrap', async (mail, log) => {
    await mail.enqueue('echo', null);
    for (let reads = 0; reads < 10; reads++) await mail.counts().then(() => pause(10));
    log.add('ready');
  });
  const { log } = await startApp({ imports: [mail()], providers: [Mailer, gauge] });
  await log.seen('echoed');
  expect(log.entries).toEqual(['ready', 'echoed']);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/counts of the queue "mail".*queue\.waitFor/)]]);
});

it('a wait that began in onModuleInit can be awaited in onApplicationBootstrap', async () => {
  let result: Promise<unknown>;
  const providers = [
    Mailer,
    hook('onModuleInit', async (mail) => {
      result = mail.waitFor((await mail.enqueue('echo', 'early')).id);
    }),
    hook('onApplicationBootstrap', async (_, log) => log.add(String(await result))),
  ];
  expect((await startApp({ imports: [mail()], providers })).log.entries).toEqual(['echoed', 'early']);
});

it('warns of a wait that keeps onModuleInit from ending', async () => {
  const warn = spyOnWarnings();
  onTestFinished(() => void vi.useRealTimers());
  const waiting = hook('onModuleInit', async (mail) => {
    const { id } = await mail.enqueue('echo', null);
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    onTestFinished(followFakeTimers());
    mail.waitFor(id).catch(() => {});
    vi.advanceTimersByTime(STALLED_HOOK_MS);
    vi.useRealTimers();
  });
  await startApp({ imports: [mail()], providers: [Mailer, waiting] });
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('move that to onApplicationBootstrap'));
});

it('a request that waits for a job during shutdown starts none, and does not block a hook that awaits it', async () => {
  let request: Promise<unknown> | undefined;
  const closing = hook('onModuleDestroy', async (_, log) => {
    log.add('destroying');
    await request;
  });
  const { app, log } = await startApp({ imports: [mail()], providers: [Mailer, closing] });
  request = log
    .seen('destroying')
    .then(() => resultOf(app.get(getQueueToken('mail')), 'echo'))
    .catch((error: unknown) => error);
  await app.close();
  expect(await request).toMatchObject({ code: 'STORE_CLOSED' });
  expect(log.entries).toEqual(['destroying']);
});

it('a bootstrap hook can wait for a job under the inline testing module', async () => {
  const waiting = hook('onApplicationBootstrap', async (mail, log) => log.add(String(await resultOf(mail, 'parent'))));
  const imports = [HoldfastTestingModule.forRoot({ inline: true }), mail()];
  expect((await startApp({ imports, providers: [Mailer, waiting] })).log.entries).toEqual(['echoed', 'from the child']);
});

it('startup hooks that Nest calls twice create one worker', async () => {
  const { app } = await startApp({ imports: [mail()], providers: [Mailer] });
  await app.get(HoldfastWorkers).onModuleInit();
  expect(app.get(HoldfastWorkers).list()).toMatchObject([{ state: 'working' }]);
});

describe('workers: false', () => {
  it('enqueues and runs no job, even after start()', async () => {
    const { app, log } = await startApp({ imports: [mail()], providers: [Mailer] }, { workers: false });
    const workers = app.get(HoldfastWorkers);
    workers.start('mail');
    await app.get(getQueueToken('mail')).enqueue('echo', null);
    expect(workers.list()).toEqual([]);
    expect(() => workers.start('male')).toThrow('"mail"');
    await app.close();
    expect(log.entries).toEqual([]);
  });

  it('applies to one connection, and may come from a factory', async () => {
    @Processor('mail', { connection: 'reports' })
    class Reporter extends Mailer {}
    const useFactory = () => ({ store: storeIn(), workers: false });
    const imports = [
      mail(),
      HoldfastModule.forRootAsync({ connection: 'reports', useFactory }),
      HoldfastModule.registerQueue({ name: 'mail', connection: 'reports' }),
    ];
    const { app } = await startApp({ imports, providers: [Mailer, Reporter] });
    expect(app.get(HoldfastWorkers).list()).toMatchObject([{ connection: 'default', state: 'working' }]);
  });

  it('rejects the wait of a shutdown hook for a job that nothing can run', async () => {
    const waiting = hook('onModuleDestroy', (mail, log) => resultOf(mail, 'echo').catch(({ code }) => log.add(code)));
    const { app, log } = await startApp({ imports: [mail()], providers: [Mailer, waiting] }, { workers: false });
    await app.close();
    expect(log.entries).toEqual(['STORE_CLOSED']);
  });
});
