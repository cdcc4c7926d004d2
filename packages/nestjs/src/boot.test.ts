import { readdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { type JobStore, StoreLockedError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { Controller, Injectable, Module } from '@nestjs/common';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startApp, startAppWith, storeIn } from '../test/start-app.js';
import { temporaryDirectory } from '../test/temporary-directory.js';
import { logStore } from './connection/log-store.js';
import { InjectQueue } from './decorators/inject.decorators.js';
import { OnJobEvent } from './decorators/on-job-event.decorator.js';
import { Process } from './decorators/process.decorator.js';
import { Processor } from './decorators/processor.decorator.js';
import { HoldfastModule } from './holdfast.module.js';
import { type HoldfastOptions } from './holdfast-options.js';
import { WorkerHost } from './processor/worker-host.js';

@Processor('mail', { concurrency: 2 })
class Mailer {
  @Process('send')
  send() {}
}

@Processor('mail')
class OtherMailer {
  @Process('send')
  dispatch() {}
}

@Processor('mail', { concurrency: 3 })
class BusyMailer {
  @Process('fax')
  fax() {}
}

@Processor('mail')
class Idle {}

@Processor('mail')
class Host extends WorkerHost {
  process() {}
}

@Processor('mail')
class OtherHost extends WorkerHost {
  process() {}
}

@Injectable()
class Undecorated {
  @Process('fax')
  fax() {}
}

@Injectable()
class Listening {
  @OnJobEvent('dead')
  onDead() {}
}

@Injectable()
class Homeless extends WorkerHost {
  process() {}
}

@Injectable()
class Producer {
  constructor(@InjectQueue('mail') readonly queue: unknown) {}
}

@Processor('mail', { concurrency: Number('ten') })
class Uncountable {
  @Process('telex')
  telex() {}
}

@Processor('mail', { isolation: 'thread', file: new URL(import.meta.url), names: ['fax', 'send'] })
class InThread {}

/** For boots that fail while the store is opening: a log store would create its directory after the test ends. */

type ProviderClass = new (...args: never[]) => unknown;

describe('the boot fails with an actionable error when', () => {
  const mistakes: [string, ProviderClass[], string, RegExp][] = [
    [
      'two methods handle one name',
      [Mailer, OtherMailer],
      'DUPLICATE_HANDLER',
      /Mailer\.send and OtherMailer\.dispatch both/,
    ],
    [
      'two processors set different concurrency',
      [Mailer, BusyMailer],
      'INVALID_ARGUMENT',
      /2 in Mailer and 3 in BusyMailer/,
    ],
    [
      'concurrency is not a number',
      [Uncountable, Host],
      'INVALID_ARGUMENT',
      /"mail".*processors: Uncountable\)\. concurrency must be an integer from 1 .* received NaN/,
    ],
    [
      'a method and a file handle the same name',
      [InThread, Mailer],
      'DUPLICATE_HANDLER',
      /Mailer\.send and the file of InThread both handle "send"/,
    ],
    ['a processor has no methods', [Idle], 'NO_HANDLER', /Idle.*@Process/],
    ['a class has handlers but no @Processor', [Undecorated], 'NO_HANDLER', /^Undecorated .*method fax.*@Processor/],
    ['a class has hooks but no @Processor', [Listening], 'NO_HANDLER', /^Listening .*method onDead.*@Processor/],
    ['a WorkerHost has no @Processor', [Homeless], 'NO_HANDLER', /^Homeless .*WorkerHost.*@Processor/],
    [
      'two WorkerHosts process one queue',
      [Host, OtherHost],
      'DUPLICATE_HANDLER',
      /Host\.process and OtherHost\.process both.*all other/,
    ],
  ];

  it.each(mistakes)('%s', async (_, providers, code, message) => {
    const store = storeIn();
    const open = vi.spyOn(store, 'open');
    const imports = [HoldfastModule.registerQueue({ name: 'mail' })];
    const boot = startApp({ imports, providers }, { store });
    await expect(boot).rejects.toThrow(expect.objectContaining({ code, message: expect.stringMatching(message) }));
    // Some mistakes are found before the store is opened.
    expect(open.mock.settledResults.filter(({ value }) => value.health().status !== 'closed')).toEqual([]);
  });

  it('a processor is listed among the controllers', async () => {
    @Controller()
    @Processor('mail')
    class MailController {
      @Process('send')
      send() {}
    }
    @Module({ controllers: [MailController] })
    class Mail {}
    const boot = startApp({ imports: [HoldfastModule.registerQueue({ name: 'mail' }), Mail] });
    await expect(boot).rejects.toThrow(/MailController.*controllers.*List it under providers/);
  });

  it('a processor names an unregistered queue', async () => {
    const boot = startApp({ imports: [HoldfastModule.registerQueue({ name: 'male' })], providers: [Mailer] });
    await expect(boot).rejects.toThrow(expect.objectContaining({ code: 'QUEUE_NOT_REGISTERED', queue: 'mail' }));
    await expect(boot).rejects.toThrow(/Mailer.*registered: "male".*registerQueue\({ name: 'mail' }\)/);
  });

  it('two modules register a queue with different defaults', async () => {
    @Module({ imports: [HoldfastModule.registerQueue({ name: 'mail', defaults: { maxAttempts: 3 } })] })
    class Orders {}
    @Module({ imports: [HoldfastModule.registerQueue({ name: 'mail' })] })
    class Reports {}
    @Module({ imports: [HoldfastModule.registerQueue({ name: 'mail', defaults: { maxAttempts: 4 } })] })
    class Marketing {}
    const directory = temporaryDirectory();
    const boot = startApp({ imports: [Orders, Reports, Marketing] }, { directory });
    await expect(boot).rejects.toThrow(/"mail".*defaults: in Orders and in Marketing/);
    await (await openLogStore({ directory })).close();
  });

  it('a module injects a queue that it does not register', async () => {
    const queue = HoldfastModule.registerQueue({ name: 'fax' });
    const boot = startApp({ imports: [queue], providers: [Producer] });
    await expect(boot).rejects.toThrow(/Producer \(\?\).*"HoldfastModule\.registerQueue\({ name: 'mail' }\)"/);
  });

  it('forRoot is missing', async () => {
    const boot = startAppWith(HoldfastModule.registerQueue({ name: 'mail' }), {});
    await expect(boot).rejects.toThrow(/"HoldfastModule\.forRoot\({ store }\)"/);
  });

  it.each([
    ['options without a store', {}],
    ['a path instead of a store', { store: 'data/queue' }],
  ])('forRoot is given %s', async (_, options) => {
    // Plain JavaScript can pass this.
    const root = HoldfastModule.forRoot(options as HoldfastOptions);
    await expect(startAppWith(root, {})).rejects.toThrow(/HoldfastModule\.forRoot\(\): store.*logStore/);
  });

  it('forRoot is called twice, and neither directory is touched', async () => {
    const [first, second] = [temporaryDirectory(), temporaryDirectory()];
    const root = HoldfastModule.forRoot({ store: logStore({ directory: first }) });
    const other = HoldfastModule.forRoot({ store: logStore({ directory: second }) });
    const boot = startAppWith(root, { imports: [other] });
    await expect(boot).rejects.toThrow(expect.objectContaining({ code: 'SEVERAL_ROOTS' }));
    expect([readdirSync(first), readdirSync(second)]).toEqual([[], []]);
  });

  it('forRoot is called twice with the same connection name', async () => {
    const named = () => HoldfastModule.forRoot({ connection: 'reports', store: storeIn() });
    const boot = startApp({ imports: [named(), named()] });
    await expect(boot).rejects.toThrow(/2 times for the connection "reports"/);
  });

  it('a processor uses an unknown connection', async () => {
    @Processor('mail', { connection: 'reports' })
    class ReportMailer extends Mailer {}
    const boot = startApp({ imports: [HoldfastModule.registerQueue({ name: 'mail' })], providers: [ReportMailer] });
    await expect(boot).rejects.toThrow(expect.objectContaining({ code: 'CONNECTION_NOT_FOUND' }));
    await expect(boot).rejects.toThrow(/ReportMailer.*"reports".*configured: "default".*connection: 'reports', store/);
  });

  it('the store does not open in time, and a store that opens later is closed', async () => {
    const directory = temporaryDirectory();
    let open = (_: JobStore) => {};
    const opening = new Promise<JobStore>((resolve) => {
      open = resolve;
    });
    const store = { location: 'db.example:5432', open: () => opening };
    const boot = startAppWith(HoldfastModule.forRoot({ store, openTimeoutMs: 20 }), {});
    await expect(boot).rejects.toThrow(/^db\.example:5432 could not be opened: .* within 20 ms.*openTimeoutMs/);
    const late = await openLogStore({ directory });
    open(late);
    await expect.poll(() => late.health().status).toBe('closed');
  });

  it('openTimeoutMs is out of range', async () => {
    const root = HoldfastModule.forRoot({ store: storeIn(), openTimeoutMs: 0 });
    await expect(startAppWith(root, {})).rejects.toThrow(/openTimeoutMs must be .* received 0/);
  });

  it('lockWaitMs is out of range', async () => {
    const root = HoldfastModule.forRoot({ store: storeIn(), lockWaitMs: -1 });
    await expect(startAppWith(root, {})).rejects.toThrow(/lockWaitMs must be .* received -1/);
  });

  it('graceMs is invalid, even without processors', async () => {
    for (const graceMs of [-6000, Number.NaN, 24 * 3_600_000 + 1]) {
      const root = HoldfastModule.forRoot({ store: storeIn(), graceMs });
      await expect(startAppWith(root, {})).rejects.toThrow(
        new RegExp(`: graceMs must be .*, but received '?${graceMs}`),
      );
    }
  });

  it('another store has locked the directory, naming the directory and the pid', async () => {
    const directory = temporaryDirectory();
    const holder = await openLogStore({ directory });
    onTestFinished(() => holder.close());
    const boot = startApp({}, { directory });
    await expect(boot).rejects.toThrow(StoreLockedError);
    await expect(boot).rejects.toThrow(`${directory} is in use by process ${process.pid}`);
  });

  it('an earlier or later connection fails to open, and this one is closed again', async () => {
    const held = temporaryDirectory();
    const holder = await openLogStore({ directory: held });
    onTestFinished(() => holder.close());
    const reports = HoldfastModule.forRoot({
      connection: 'reports',
      store: logStore({ directory: held }),
      lockWaitMs: 0,
    });
    for (const waitMs of [0, 50]) {
      const directory = temporaryDirectory();
      let opened: Promise<JobStore> | undefined;
      const store = {
        location: directory,
        open: () => {
          opened = setTimeout(waitMs).then(() => openLogStore({ directory }));
          return opened;
        },
      };
      const boot = startAppWith(HoldfastModule.forRoot({ store }), { imports: [reports] });
      await expect(boot).rejects.toThrow(StoreLockedError);
      const late = await opened;
      await expect.poll(() => late?.health().status).toBe('closed');
    }
  });

  it('a queue of another connection is invalid, and all stores are closed again', async () => {
    const [directory, other] = [temporaryDirectory(), temporaryDirectory()];
    const reports = HoldfastModule.forRoot({ connection: 'reports', store: logStore({ directory: other }) });
    const queue = HoldfastModule.registerQueue({ name: 'sums', connection: 'reports', defaults: { maxAttempts: -1 } });
    const boot = startAppWith(HoldfastModule.forRoot({ store: logStore({ directory }) }), {
      imports: [reports, queue],
    });
    await expect(boot).rejects.toThrow(/maxAttempts/);
    for (const free of [directory, other]) await (await openLogStore({ directory: free })).close();
  });

  it('the directory cannot be created', async () => {
    const boot = startApp({}, { directory: '/dev/null/queue' });
    await expect(boot).rejects.toThrow(expect.objectContaining({ code: 'STORE_OPEN_FAILED' }));
    await expect(boot).rejects.toThrow('/dev/null/queue');
  });
});
