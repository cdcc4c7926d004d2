import 'reflect-metadata';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { followFakeTimers } from '@holdfast/contract/internal';
import { Logger, type Provider, Scope, SetMetadata, type Type } from '@nestjs/common';
import { LazyModuleLoader } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { storeIn } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { HoldfastHealth, HoldfastModule, JobContext, OnJobEvent, Process, Processor } from '../index.js';
import { HoldfastTestingModule } from '../testing/index.js';

let logged: string[];

beforeEach(() => {
  logged = [];
  const warn = vi.spyOn(Logger.prototype, 'warn').mockImplementation((line) => void logged.push(line));
  return () => warn.mockRestore();
});

async function create(providers: Provider[], { workers = true, imports = [] as Type[] } = {}) {
  const root = HoldfastModule.forRoot({ store: storeIn(), workers });
  const queues = HoldfastModule.registerQueue({ name: 'mail' });
  const app = await Test.createTestingModule({ imports: [root, queues, ...imports], providers }).compile();
  onTestFinished(() => app.close());
  return app;
}

/** Starts an application, and checks that it is up and that its log and its health report agree. */
async function warningsOf(...args: Parameters<typeof create>) {
  const app = await (await create(...args)).init();
  const atBoot = [...logged];
  const { status, warnings = [] } = await app.get(HoldfastHealth).check();
  expect({ status, warnings }).toEqual({ status: 'up', warnings: atBoot });
  return warnings;
}

@Processor('mail')
class Mailer {
  @Process('send')
  send() {}
}

describe('an application that is not initialized', () => {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    onTestFinished(followFakeTimers());
  });

  it('says so in the health report until it is, and in the log after 10 seconds', async () => {
    const scoped = [Scope.REQUEST, Scope.TRANSIENT].map((scope) => ({
      provide: `${scope}`,
      scope,
      useFactory: () => 1,
    }));
    const app = await create([Mailer, ...scoped]);
    const { warnings } = await app.get(HoldfastHealth).check();
    expect(warnings).toEqual([expect.stringContaining('app.init()')]);
    vi.advanceTimersByTime(9999);
    expect(logged).toEqual([]);
    vi.advanceTimersByTime(1);
    expect(logged).toEqual(warnings);
    await app.init();
    expect(await app.get(HoldfastHealth).check()).not.toHaveProperty('warnings');
  });

  it.each(['init', 'close'] as const)('logs nothing after %s()', async (call) => {
    await (await create([Mailer]))[call]();
    vi.advanceTimersByTime(10_000);
    expect(logged).toEqual([]);
  });

  it('logs nothing while a provider is being created, or after that has failed', async () => {
    const useFactory = async () => {
      await vi.advanceTimersByTimeAsync(0);
      await vi.advanceTimersByTimeAsync(20_000);
      throw new Error('No database');
    };
    await expect(create([Mailer, { provide: 'database', useFactory }])).rejects.toThrow('No database');
    await vi.advanceTimersByTimeAsync(20_000);
    expect(logged).toEqual([]);
  });

  it('is normal under the testing module', async () => {
    await create([Mailer], { imports: [HoldfastTestingModule] });
    vi.advanceTimersByTime(10_000);
    expect(logged).toEqual([]);
  });
});

describe('the file of isolated handlers', () => {
  function isolated(file: string | URL): Type {
    @Processor('mail', { isolation: 'process', file })
    class Isolated {}
    return Isolated;
  }

  it.each([
    ['a path', (path: string) => path],
    ['a URL', (path: string) => pathToFileURL(path)],
    ['the text of a URL', (path: string) => `${pathToFileURL(path)}?v=1`],
  ])('is reported while it is missing, given as %s', async (_, spell) => {
    const path = join(temporaryDirectory(), 'mail handlers.js');
    const app = await (await create([isolated(spell(path))])).init();
    expect(logged).toEqual([expect.stringContaining(`${spell(path)} of the queue "mail" does not exist`)]);
    expect(await app.get(HoldfastHealth).check()).toMatchObject({ status: 'up', warnings: logged });
    writeFileSync(path, '');
    expect(await app.get(HoldfastHealth).check()).not.toHaveProperty('warnings');
  });

  it('is not needed with workers: false', async () => {
    expect(await warningsOf([isolated(join(temporaryDirectory(), 'a.js'))], { workers: false })).toEqual([]);
  });

  it.each([
    ['--import tsx', 0],
    ['', 1],
  ])('may exist as TypeScript only if Node has a loader: "%s"', async (options, count) => {
    vi.stubEnv('NODE_OPTIONS', options);
    onTestFinished(() => void vi.unstubAllEnvs());
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'a.ts'), '');
    expect(await warningsOf([isolated(join(directory, 'a.js'))])).toHaveLength(count);
  });

  it('is checked once when a lazy module adds it to a worker', async () => {
    const app = await (await create([Mailer])).init();
    for (const providers of [[isolated(join(temporaryDirectory(), 'a.js'))], []]) {
      await app.get(LazyModuleLoader).load(() => ({ module: class Late {}, providers }));
      expect(logged).toEqual([expect.stringContaining('does not exist')]);
    }
  });
});

describe('decorators', () => {
  it.each([
    [Process('a', { timeoutMs: 1 }), 'option timeoutMs is unknown'],
    [Process('a', { concurrency: '1' }), "concurrency must be an integer from 1 to 1000, but received '1'"],
    [Process(undefined, { concurrency: 1 }), 'concurrency needs a job name'],
    [Process('a', 5), 'options must be an object'],
  ])('fail the boot for an option of @Process that would have no effect: $1', async (Misused, text) => {
    class Ported extends Mailer {
      @Misused
      other() {}
    }
    await expect(warningsOf([Ported])).rejects.toThrow(`@Process on Ported.other: ${text}`);
  });

  it.each([
    [Process({ name: 'a', concurrency: 1 }), "has @Process({ name: 'a', concurrency: 1 })"],
    [Process(['a', 'b']), "has @Process([ 'a', 'b' ])"],
    [OnJobEvent('active'), "has @OnJobEvent('active')"],
  ])('fail the boot for a method that would never be called, also an inherited one: $1', async (Misused, text) => {
    class Base extends Mailer {
      @Misused
      other() {}
    }
    class Ported extends Base {}
    await expect(warningsOf([Ported])).rejects.toThrow(`Ported.other ${text}`);
  });

  it.each([
    [Process('*'), "has @Process('*')"],
    [SetMetadata('bull:module_queue_process', {}), 'has a decorator from @nestjs/bull,'],
    [SetMetadata('bullmq:worker_events_metadata', {}), 'has a decorator from @nestjs/bullmq,'],
  ])('report a misuse on a method, also an inherited one: $1', async (Misused, text) => {
    class Base extends Mailer {
      @Misused
      other() {}
    }
    class Ported extends Base {}
    expect(await warningsOf([Ported])).toEqual([expect.stringContaining(`Ported.other ${text}`)]);
  });

  it('report a hook with the parameters that Bull passes', async () => {
    @Processor('mail')
    class Ported extends Mailer {
      @OnJobEvent('dead')
      dead(_job: unknown, _error: Error) {}
    }
    expect(await warningsOf([Ported])).toEqual([expect.stringContaining('Ported.dead takes 2 parameters')]);
  });

  it('fail the boot for a second @Processor, and for options that would be ignored', async () => {
    @Processor('mail')
    @Processor('other')
    class Twice extends Mailer {}
    await expect(warningsOf([Twice])).rejects.toThrow('Twice has more than one @Processor');

    @Processor({ queue: 'mail' }, { concurrency: 3 })
    class Ported extends Mailer {}
    await expect(warningsOf([Ported])).rejects.toThrow('Ported passes { concurrency: 3 } to @Processor');
  });

  it('report a static handler in a class without @Processor', async () => {
    class Service {
      readonly from = 'shop';

      @Process('send')
      static send() {}
    }
    expect(await warningsOf([Service])).toEqual([expect.stringContaining('Service.send is never called')]);
  });

  it('report nothing for a subclass with its own @Processor, which also serves BullMQ during a migration', async () => {
    @Processor('mail', { concurrency: 2 })
    @SetMetadata('bullmq:processor_metadata', {})
    class Both extends Mailer {
      @Process()
      rest(_job: unknown, _context: JobContext) {}

      @OnJobEvent('unhandled')
      @SetMetadata('bullmq:worker_events_metadata', {})
      notify() {}
    }
    expect(await warningsOf([Both])).toEqual([]);
  });
});

describe('a failed hook', () => {
  @Processor('mail')
  class Refunds {
    @OnJobEvent('failed')
    refund() {}

    @OnJobEvent('failed')
    count() {}
  }

  it('gets one warning if its queue has no dead hook', async () => {
    expect(await warningsOf([Mailer, Refunds])).toEqual([
      expect.stringMatching(/"mail".*Refunds.refund.*no dead hook/),
    ]);
  });

  it('gets none if another processor of the queue has the dead hook', async () => {
    @Processor('mail')
    class Deaths {
      @OnJobEvent('dead')
      report() {}
    }
    expect(await warningsOf([Mailer, Refunds, Deaths])).toEqual([]);
  });
});
