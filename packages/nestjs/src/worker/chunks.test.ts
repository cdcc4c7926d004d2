import 'reflect-metadata';
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import { CancelJob, RateLimited, Snooze } from '@holdfast/contract';
import { Inject, Logger, Scope, UseGuards, UseInterceptors } from '@nestjs/common';
import { LazyModuleLoader, REQUEST } from '@nestjs/core';
import { map } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { EventLog } from '../../test/event-log.js';
import { startApp } from '../../test/start-app.js';
import {
  getFlowsToken,
  getQueueToken,
  HoldfastModule,
  HoldfastWorkers,
  jobArguments,
  OnJobEvent,
  Payload,
  Process,
  Processor,
  WorkerHost,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

const chunk = { size: 3, waitMs: 60_000 };
const payloadsOf = (jobs) => jobs.map(({ payload }) => payload).join('');

async function start(providers, { isVirtual = true, settings = {}, ...options } = {}) {
  const queue = HoldfastModule.registerQueue({ name: 'search', defaults: { maxAttempts: 1 }, ...settings });
  const { app, log } = await startApp(
    { imports: [queue, ...(isVirtual ? [HoldfastTestingModule] : [])], providers },
    options,
  );
  const search = app.get(getQueueToken('search'));
  const add = (name, payloads, more = () => ({})) =>
    search.enqueueMany([...payloads].map((payload) => ({ name, payload, ...more(payload) })));
  return { app, log, search, add, jobs: isVirtual && app.get(HoldfastTesting), workers: app.get(HoldfastWorkers) };
}

@Processor('search')
class Indexer {
  constructor(private readonly log: EventLog) {}

  @Process('index', { chunk })
  index(jobs) {
    this.log.add(payloadsOf(jobs));
    return jobs.map(({ payload }) => (payload === '!' ? new Error('bad') : payload));
  }
}

describe('a handler of chunks', () => {
  it('runs all ready jobs in drain, without time passing, and none before', async () => {
    const { add, jobs, log } = await start([Indexer]);
    const { now } = jobs;
    await add('index', 'ab!de');
    expect(log.entries).toEqual([]);
    expect(await jobs.drain()).toMatchObject({ completed: 4, dead: 1 });
    expect([log.entries, jobs.now]).toEqual([['ab!', 'de'], now]);
  });

  it('waits for waitMs in advance', async () => {
    const { add, jobs, log } = await start([Indexer]);
    await add('index', 'a');
    await add('index', 'b', () => ({ delayMs: 1000 }));
    await jobs.advance(59_999);
    expect(log.entries).toEqual([]);
    await jobs.advance(1);
    expect(log.entries).toEqual(['ab']);
  });

  it('drains ordered groups and flows', async () => {
    const { app, search, add, jobs, log } = await start([Indexer], { settings: { groups: { ordered: true } } });
    await add('index', 'aAbB', (payload) => ({ group: payload.toLowerCase() }));
    await jobs.drain();
    const drafts = { x: search.draft('index', 'x'), y: search.draft('index', 'y') };
    await app.get(getFlowsToken()).enqueue({ ...drafts, z: search.draft('index', 'z', { after: ['x', 'y'] }) });
    await jobs.drain();
    expect(log.entries).toEqual(['ab', 'AB', 'xy', 'z']);
  });

  it('has one scope, around and interceptor for the call, and guards and hooks for each job', async () => {
    const storage = new AsyncLocalStorage();
    const seen = [];
    const around = (job, _, work, jobs) => storage.run(`${job.payload} of ${payloadsOf(jobs)}`, work);
    @Processor('search', { scope: Scope.REQUEST })
    @UseGuards({ canActivate: (host) => seen.push(`guard ${jobArguments(host).job.payload}`) > 0 })
    @UseInterceptors({ intercept: (host, next) => seen.push(payloadsOf(jobArguments(host).chunk)) && next.handle() })
    class Scoped {
      constructor(@Inject(REQUEST) request) {
        seen.push(`request ${request.job} ${payloadsOf(request.chunk)}`);
      }

      @Process('index', { chunk })
      index() {}

      @OnJobEvent('started')
      @OnJobEvent('completed')
      on({ job }) {
        seen.push(`${job.payload} in ${storage.getStore()}`);
      }
    }
    const { add, jobs } = await start([Scoped], { around });
    await add('index', 'ab');
    await jobs.drain();
    const hooks = ['a in a of ab', 'b in a of ab'];
    expect(seen.toSorted()).toEqual(['request undefined ab', 'guard a', 'guard b', 'ab', ...hooks, ...hooks].sort());
  });

  it.each([
    ['returns its error', (jobs) => jobs.map(({ payload }) => (payload === 'b' ? new Error('bad') : 1)), 'b'],
    ['throws', () => Promise.reject(new Error('bad')), 'abc'],
  ])("reports a failure in that job's own context if the handler %s", async (_, handler, failed) => {
    const storage = new AsyncLocalStorage();
    const around = (job, _, work, jobs) => storage.run(jobs ? 'the chunk' : job.payload, work);
    const seen = [];
    const onFailure = ({ job }) => seen.push([job.payload, storage.getStore()]);
    const { add, jobs, workers } = await start([], { around, onFailure });
    workers.create({ queue: 'search', chunks: { index: { ...chunk, handler } } });
    await add('index', 'abc');
    await jobs.drain();
    expect(seen).toEqual([...failed].map((payload) => [payload, payload]));
  });

  it.each([
    ['fail', () => new Error('bad'), ['a', 'end', 'b', 'end', 'c', 'end']],
    ['snooze', () => new Snooze(60_000), []],
    ['are rate limited', () => new RateLimited(60_000), []],
    ['cancel themselves', () => new CancelJob('obsolete'), []],
  ])('repeats around only for failures, one at a time, if its jobs %s', async (_, errorOf, expected) => {
    const seen = [];
    async function around(job, _context, work, jobs) {
      if (jobs !== undefined) return work();
      seen.push(job.payload);
      await setImmediate();
      return work().finally(() => seen.push('end'));
    }
    const { add, jobs, workers } = await start([], { around });
    const handler = vi.fn((all) => all.map(errorOf));
    workers.create({ queue: 'search', chunks: { index: { ...chunk, handler } } });
    await add('index', 'abc');
    await jobs.advance(1);
    expect([handler.mock.calls.length, seen]).toEqual([1, expected]);
  });

  describe.each(['an interceptor', 'around'])('whose result %s changes', (wrapper) => {
    it.each([
      ['serializes it', (results) => JSON.parse(JSON.stringify(results)), { result: 'a' }],
      ['changes it in place', (results) => results.fill('x'), { result: 'x' }],
      ['drops it', () => undefined, {}],
      ['wraps it', (data) => ({ data }), { resultLost: true }],
    ])('keeps the failures if that %s', async (_, change, completed) => {
      @UseInterceptors({ intercept: (_, next) => next.handle().pipe(map(change)) })
      class Intercepted extends Indexer {}
      const around = async (_job, _context, work) => change(await work());
      const { add, jobs, search } = await (wrapper === 'around' ? start([Indexer], { around }) : start([Intercepted]));
      const ids = (await add('index', 'a!')).map(({ id }) => id);
      await jobs.drain();
      expect(await Promise.all(ids.map((id) => search.job(id)))).toMatchObject([
        { state: 'completed', ...completed },
        { state: 'dead', lastError: { message: 'bad' } },
      ]);
    });
  });

  it.each([
    [{}, { maxAttempts: 1 }, /search\/index run in chunks with maxAttempts: 1.*up to 3 jobs dead/],
    [{ retryOnError: false }, {}, /in chunks with retryOnError: false/],
    [{ concurrency: 2, concurrencyByName: { index: 3 } }, {}, /search\/index is 3, but its worker runs at most 2/],
    [{ concurrency: 3, concurrencyByName: { index: 3 } }, {}, undefined],
  ])('warns at boot about %j with the defaults %j: %s', async (options, defaults, warning) => {
    const warn = vi.spyOn(Logger.prototype, 'warn');
    onTestFinished(() => warn.mockRestore());
    @Processor('search', options)
    class Configured {
      @Process('index', { chunk })
      index() {}
    }
    await start([Configured], { isVirtual: false, settings: { defaults } });
    expect(warn.mock.calls).toEqual(warning === undefined ? [] : [[expect.stringMatching(warning)]]);
  });

  it('does not receive the jobs that a guard rejects', async () => {
    @UseGuards({ canActivate: (host) => jobArguments(host).job.payload !== 'b' })
    class Guarded extends Indexer {}
    const { add, jobs, log, search } = await start([Guarded]);
    const [, , last] = await add('index', 'abcbb');
    expect(await jobs.drain()).toMatchObject({ completed: 2, dead: 3 });
    expect([log.entries, (await search.job(last.id)).result]).toEqual([['ac'], 'c']);
  });

  it('can belong to a dynamic worker', async () => {
    const { add, jobs, workers } = await start([]);
    const handler = vi.fn();
    workers.create({ queue: 'search', chunks: { index: { ...chunk, handler } } });
    await add('index', 'abcd');
    await jobs.drain();
    expect(handler.mock.calls.map(([all]) => payloadsOf(all))).toEqual(['abc', 'd']);
  });

  it.each([
    ['chunk.size must be', [Process('a', { chunk: { size: 0 } })]],
    ['chunk must be an object', [Process('a', { chunk: 100 })]],
    ['a chunk has jobs of one name', [Process(undefined, { chunk })]],
    ['both chunks and single jobs', [Process('a', { chunk }), Process('b')]],
    ['parameter decorators', [Process('a', { chunk }), (target, key) => Payload()(target, key, 0)]],
    ['cannot use steps', [Process('a', { chunk })], { steps: { maxAttempts: 2 } }],
  ])('fails the boot: %s', async (message, decorators, options) => {
    @Processor('search', options)
    class Wrong {
      index() {}
    }
    const descriptor = Object.getOwnPropertyDescriptor(Wrong.prototype, 'index');
    for (const decorate of decorators) decorate(Wrong.prototype, 'index', descriptor);
    await expect(start([Wrong])).rejects.toThrow(message);
  });
});

describe('concurrency', () => {
  @Processor('search', { concurrency: 4 })
  class Media extends WorkerHost {
    static finishes = [];

    constructor(private readonly log: EventLog) {
      super();
    }

    @Process('transcode', { concurrency: 2 })
    transcode(job) {
      return this.process(job);
    }

    process({ name }) {
      this.log.add(name);
      return new Promise((finish) => Media.finishes.push(finish));
    }
  }

  async function startMedia() {
    const started = await start([Media], { isVirtual: false, graceMs: 0 });
    onTestFinished(() => Media.finishes.splice(0).map((finish) => finish()) && undefined);
    return started;
  }

  it('limits one name beside a handler for all names, and can be changed', async () => {
    const { add, log, workers, search } = await startMedia();
    await add('transcode', 'abcd');
    await add('other', 'abcd');
    await log.seen('other', 2);
    expect(workers.list()).toMatchObject([{ concurrency: 4, running: 4 }]);
    workers.setConcurrency('search', 10);
    await log.seen('other', 4);
    expect(await search.counts()).toMatchObject({ leased: 6, ready: 2 });
  });

  it('keeps a changed value when a lazy module adds a processor', async () => {
    const { app, workers } = await startMedia();
    workers.setConcurrency('search', 7);
    await app.get(LazyModuleLoader).load(() => ({ module: class Late {}, providers: [Indexer] }));
    expect(workers.list()).toMatchObject([{ concurrency: 7 }]);
    workers.setConcurrency('search', 0);
    expect(workers.list()).toMatchObject([{ concurrency: 0 }]);
    expect(() => workers.setConcurrency('search', -1)).toThrow('concurrency must be');
    expect(() => workers.setConcurrency('serach', 1)).toThrow('one that has a processor');
  });

  it('of a dynamic worker can be changed', async () => {
    const { workers } = await start([]);
    const worker = workers.create({ queue: 'search', handler() {} });
    worker.concurrency += 5;
    expect([worker.concurrency, workers.list()[0].concurrency]).toEqual([15, 15]);
  });

  it('does not hide an endless loop of jobs from drain', async () => {
    const { add, jobs, workers } = await start([]);
    const handlers = { again: () => add('again', 'a'), other() {} };
    workers.create({ queue: 'search', handlers, concurrencyByName: { again: 1 } });
    await add('again', 'a');
    await expect(jobs.drain({ attemptsMax: 20 })).rejects.toMatchObject({ name: 'EndlessWorkError' });
  });
});
