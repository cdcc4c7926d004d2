import { type JobStore, StoreClosedError } from '@holdfast/contract';
import { followFakeTimers } from '@holdfast/contract/internal';
import { type Job, type JobContext, openLogStore, Queue } from '@holdfast/core';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { Injectable, type OnApplicationShutdown, Scope } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { EventLog } from '../test/event-log.js';
import { startApp, type TestApp } from '../test/start-app.js';
import { temporaryDirectory } from '../test/temporary-directory.js';
import { logStore } from './connection/log-store.js';
import { InjectQueue, InjectStore } from './decorators/inject.decorators.js';
import { OnJobEvent } from './decorators/on-job-event.decorator.js';
import { Process } from './decorators/process.decorator.js';
import { Processor } from './decorators/processor.decorator.js';
import { HoldfastModule } from './holdfast.module.js';
import { getQueueToken } from './holdfast.tokens.js';
import { HoldfastWorkers } from './worker/holdfast-workers.js';

@Processor('mail', { leaseMs: 300 })
class Mailer {
  constructor(
    @InjectQueue('mail') private readonly mail: Queue,
    @InjectStore() private readonly store: JobStore,
    private readonly log: EventLog,
  ) {}

  /** Runs until shutdown begins and its lease has been extended once more, then enqueues a follow-up job. */
  @Process('long')
  async long({ id }: Job) {
    this.log.add('long began');
    await this.log.seen('ending');
    const before = await this.#extensions(id);
    while ((await this.#extensions(id)) === before) await new Promise((resolve) => setTimeout(resolve, 10));
    await this.mail.enqueue('later', { made: 'while draining' });
    return 'whole';
  }

  async #extensions(id: string): Promise<number | undefined> {
    return (await this.store.leases(10)).find((lease) => lease.id === id)?.extensions;
  }

  @Process('unresponsive')
  unresponsive() {
    this.log.add('unresponsive began');
    return new Promise(() => {});
  }

  @Process('abortable')
  async abortable(_: Job, { signal }: JobContext) {
    this.log.add('abortable began');
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    this.log.add(`abortable aborted by ${signal.reason.reason}`);
    signal.throwIfAborted();
  }
}

@Injectable()
class EnqueueAtShutdown implements OnApplicationShutdown {
  constructor(@InjectQueue('mail') private readonly mail: Queue) {}

  async onApplicationShutdown() {
    await this.mail.enqueue('later', { made: 'in the last hook' });
  }
}

const metadata = { imports: [HoldfastModule.registerQueue({ name: 'mail' })], providers: [Mailer, EnqueueAtShutdown] };

it('lets running jobs finish, extends their leases, and accepts enqueues until the last hook', async () => {
  const directory = temporaryDirectory();
  const { app, log } = await startApp(metadata, { directory });
  const mail: Queue = app.get(getQueueToken('mail'));
  const { id } = await mail.enqueue('long', null);
  await log.seen('long began');
  const closed = app.close();
  await vi.waitUntil(() => app.get(HoldfastWorkers).list()[0]?.state === 'closed');
  log.add('ending');
  await closed;
  const store = await openLogStore({ directory });
  expect(await store.job(id)).toMatchObject({ state: 'completed', result: '"whole"', attempts: 1 });
  const later = (await store.browse({ name: 'later' }, { limit: 10 })).rows;
  const payloads = await Promise.all(later.map(async (row) => (await store.job(row.id))?.payload));
  expect(payloads.toSorted()).toEqual(['{"made":"in the last hook"}', '{"made":"while draining"}']);
  expect((await store.storage()).recovery.kind).toBe('clean');
  await store.close();
});

it('releases unfinished jobs without counting the attempt, so they are immediately claimable', async () => {
  const directory = temporaryDirectory();
  const { app, log } = await startApp(metadata, { directory, graceMs: 50 });
  const mail: Queue = app.get(getQueueToken('mail'));
  const unresponsive = await mail.enqueue('unresponsive', null);
  const abortable = await mail.enqueue('abortable', null);
  await Promise.all([log.seen('unresponsive began'), log.seen('abortable began')]);
  const lines: unknown[][] = [];
  const ignore = () => undefined;
  app.useLogger({ log: (...words) => lines.push(words), warn: ignore, error: ignore });
  await app.close();
  expect(lines).toContainEqual(['Closed the job store. Unfinished jobs returned to their queues: 2.', 'Holdfast']);
  expect(log.entries).toContain('abortable aborted by shutdown');
  const store = await openLogStore({ directory });
  for (const { id } of [unresponsive, abortable])
    expect(await store.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
  expect(await store.leases(10)).toEqual([]);
  await store.close();
});

it('can be closed twice', async () => {
  // Without `EnqueueAtShutdown`, whose hook Nest would call again after the store has closed.
  const directory = temporaryDirectory();
  const { app, log } = await startApp({ ...metadata, providers: [Mailer] }, { directory });
  const { id } = await app.get(getQueueToken('mail')).enqueue('long', null);
  await log.seen('long began');
  const closed = Promise.all([app.close(), app.close()]);
  log.add('ending');
  await closed;
  await app.close();
  const store = await openLogStore({ directory });
  expect(await store.job(id)).toMatchObject({ state: 'completed', attempts: 1 });
  await store.close();
});

it('can be closed before it has started, which frees the directory', async () => {
  const directory = temporaryDirectory();
  const root = HoldfastModule.forRoot({ store: logStore({ directory }) });
  const builder = Test.createTestingModule({ imports: [root, ...metadata.imports] });
  const app = (await builder.compile()).createNestApplication({ logger: false });
  await app.close();
  await (await openLogStore({ directory })).close();
});

it('starts no worker if it is closed while a bootstrap hook is running', async () => {
  const log = new EventLog();
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  const claim = vi.spyOn(store, 'claim');
  const hooks = {
    async onApplicationBootstrap() {
      log.add('booting');
      await log.seen('closing');
    },
    // Keeps the store open until the boot has ended.
    async onModuleDestroy() {
      log.add('closing');
      await booted;
      await settled();
    },
  };
  const builder = Test.createTestingModule({
    imports: [HoldfastModule.forRoot({ store: { open: async () => store } }), ...metadata.imports],
    providers: [Mailer, { provide: EventLog, useValue: log }, { provide: 'hooks', useValue: hooks }],
  });
  const app = (await builder.compile()).createNestApplication({ logger: false });
  const booted = app.init();
  await log.seen('booting');
  await app.close();
  await booted;
  expect(app.get(HoldfastWorkers).list()).toMatchObject([{ state: 'closed' }]);
  expect(claim).not.toHaveBeenCalled();
});

it('rejects starting a worker after shutdown', async () => {
  const { app } = await startApp(metadata);
  const workers = app.get(HoldfastWorkers);
  await app.close();
  expect(() => workers.start('mail')).toThrow(expect.objectContaining({ code: 'WORKER_CLOSED' }));
  expect(workers.list()).toMatchObject([{ state: 'closed' }]);
});

it('closes the stores of all connections after the last hook', async () => {
  @Injectable()
  class LastReport implements OnApplicationShutdown {
    constructor(@InjectQueue('mail', 'reports') private readonly reports: Queue) {}

    async onApplicationShutdown() {
      await this.reports.enqueue('last', null);
    }
  }
  const directory = temporaryDirectory();
  const { app } = await startApp({
    imports: [
      HoldfastModule.forRoot({ connection: 'reports', store: logStore({ directory }) }),
      HoldfastModule.registerQueue({ name: 'mail', connection: 'reports' }),
    ],
    providers: [LastReport],
  });
  await app.close();
  const store = await openLogStore({ directory });
  expect((await store.browse({ name: 'last' }, { limit: 1 })).rows).toHaveLength(1);
  await store.close();
});

it("calls the hooks of a released job in that job's scope", async () => {
  @Injectable({ scope: Scope.REQUEST })
  class Basket {
    things = 'nothing';
  }
  @Processor('mail')
  class Scoped {
    constructor(
      private readonly basket: Basket,
      private readonly log: EventLog,
    ) {}

    @Process('unresponsive')
    unresponsive({ payload }: Job<string>) {
      this.basket.things = payload;
      this.log.add('unresponsive began');
      return new Promise(() => {});
    }

    @OnJobEvent('released')
    onReleased() {
      this.log.add(`released with ${this.basket.things}`);
    }
  }
  const { app, log } = await startApp({ imports: metadata.imports, providers: [Scoped, Basket] }, { graceMs: 0 });
  await app.get(getQueueToken('mail')).enqueue('unresponsive', 'letters');
  await log.seen('unresponsive began');
  await app.close();
  expect(log.entries).toContain('released with letters');
});

it('waits for the hook of a job that ends during shutdown before closing the store', async () => {
  @Processor('mail')
  class DeadJobHook {
    constructor(
      @InjectQueue('mail') private readonly mail: Queue,
      private readonly log: EventLog,
    ) {}

    @Process('send')
    async send() {
      this.log.add('began');
      await this.log.seen('ending');
      throw new Error('no route');
    }

    @OnJobEvent('dead')
    async onDeadJob() {
      await this.mail.enqueue('alert', await this.mail.counts());
      this.log.add('alerted');
    }
  }
  const { app, log } = await startApp({ ...metadata, providers: [DeadJobHook] });
  await app.get(getQueueToken('mail')).enqueue('send', null, { maxAttempts: 1 });
  await log.seen('began');
  const closed = app.close();
  log.add('ending');
  await closed;
  expect(log.entries).toContain('alerted');
});

describe('waitFor', () => {
  /** Runs the part of the shutdown that precedes Nest's wait for open requests. */
  const endWorkers = (app: TestApp['app']) => app.get(HoldfastWorkers).beforeApplicationShutdown();

  it('rejects when the workers close, so that no request blocks shutdown, while enqueue still works', async () => {
    const { app, log } = await startApp(metadata, { graceMs: 0 });
    const mail: Queue = app.get(getQueueToken('mail'));
    const { id } = await mail.enqueue('abortable', null);
    const waited = mail.waitFor(id).catch((error: unknown) => error);
    await log.seen('abortable began');
    await endWorkers(app);
    expect(await waited).toBeInstanceOf(StoreClosedError);
    const later = await mail.enqueue('later', null);
    await expect(mail.waitFor(later.id)).rejects.toThrow(/application is shutting down/);
  });

  it('rejects an unknown option, like any queue', async () => {
    const { app } = await startApp(metadata);
    const mail: Queue = app.get(getQueueToken('mail'));
    // @ts-expect-error: as JavaScript may call it
    await expect(mail.waitFor('any', { timeoutMs: 100 })).rejects.toThrow(
      'timeoutMs is unknown. The valid options are: signal',
    );
  });

  it("still returns the outcome of a finished job, and respects the caller's signal", async () => {
    const { app } = await startApp(metadata);
    const mail: Queue = app.get(getQueueToken('mail'));
    const { id } = await mail.enqueue('later', null);
    const caller = new AbortController();
    const waited = mail.waitFor(id, { signal: caller.signal });
    caller.abort(new Error('gone'));
    await expect(waited).rejects.toThrow('gone');
    await mail.cancel([id], { actor: 'ada' });
    await endWorkers(app);
    await expect(mail.waitFor(id)).rejects.toMatchObject({ state: 'cancelled' });
  });

  it('keeps waiting for graceMs if another process could run the job', async () => {
    const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
    Object.assign(store.capabilities, { kind: 'postgres' });
    const { app } = await startApp({ imports: metadata.imports }, { store: { open: async () => store } });
    const mail: Queue = app.get(getQueueToken('mail'));
    const [soon, never] = [await mail.enqueue('soon', null), await mail.enqueue('never', null)];
    const waits = Promise.allSettled([mail.waitFor(soon.id), mail.waitFor(never.id)]);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(followFakeTimers());
    onTestFinished(() => void vi.useRealTimers());
    await endWorkers(app);
    await vi.advanceTimersByTimeAsync(5000);
    await mail.cancel([soon.id], { actor: 'ada' });
    await vi.advanceTimersByTimeAsync(5000);
    expect(await waits).toMatchObject([{ reason: { state: 'cancelled' } }, { reason: { code: 'STORE_CLOSED' } }]);
  });
});
