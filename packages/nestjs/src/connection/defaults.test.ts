import 'reflect-metadata';
import { once } from 'node:events';
import { type Job, type JobContext, openLogStore, type Queue, type StepContext } from '@holdfast/core';
import { readRules, signalOf } from '@holdfast/core/internal';
import { type CallHandler, type DynamicModule, type Type, UseInterceptors } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { from, tap } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken } from '../holdfast.tokens.js';
import { type HoldfastOptions } from '../holdfast-options.js';
import { type ProcessorOptions } from '../processor/processor-metadata.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';
import { HoldfastWorkers } from '../worker/holdfast-workers.js';
import { logStore } from './log-store.js';

const HOUR_MS = 3_600_000;
const store = logStore();
const mail = HoldfastModule.registerQueue({ name: 'mail' });

function processorOf(handle: (job: Job, context: StepContext) => unknown, options: ProcessorOptions = {}): Type {
  @Processor('mail', options)
  class Mail {
    @Process()
    send(job: Job, context: StepContext) {
      return handle(job, context);
    }
  }
  return Mail;
}

async function testApp(imports: (DynamicModule | Type)[], providers: Type[] = []) {
  const app = await Test.createTestingModule({ imports: [...imports, mail], providers }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  return { app, queue: app.get<Queue>(getQueueToken('mail')), jobs: app.get(HoldfastTesting) };
}

function rootWith(options: Partial<HoldfastOptions>) {
  return [HoldfastModule.forRoot({ store, ...options }), HoldfastTestingModule];
}

it('reads options and defaults from getters', async () => {
  class Defaults {
    readonly #timeoutMs = 5000;
    get timeoutMs() {
      return this.#timeoutMs;
    }
  }
  class Options {
    readonly #defaults = new Defaults();
    readonly store = store;
    get defaults() {
      return this.#defaults;
    }
    get unrelated() {
      throw new Error('This setting is missing.');
    }
  }
  const useFactory = () => Object.freeze(new Options());
  const { queue } = await testApp([HoldfastModule.forRootAsync({ useFactory }), HoldfastTestingModule]);
  expect(await queue.job((await queue.enqueue('send', null)).id)).toMatchObject({ maxAttempts: 20, timeoutMs: 5000 });
});

it.each([
  [{ defaults: { maxAttempts: 5 } }, {}],
  [{}, { defaults: { maxAttempts: 3 } }],
])("keeps the attempts of a stored job's step when %j becomes %j", async (before, after) => {
  const common = { directory: temporaryDirectory(), steps: { maxAttempts: 1 } };
  const old = await startApp({ imports: [mail] }, { ...common, ...before });
  const { id } = await old.app.get(getQueueToken('mail')).enqueue('send', null);
  await old.app.close();
  const charge = vi.fn().mockRejectedValue(new Error('No response.'));
  const providers = [processorOf((_, { step }) => step.run('charge', charge))];
  const { app } = await startApp({ imports: [mail], providers }, { ...common, ...after });
  await expect(app.get(getQueueToken('mail')).waitFor(id)).rejects.toThrow('No response.');
  expect(charge).toHaveBeenCalledOnce();
});

it.each([1, 21])('rejects a maxCrashes of %i', (maxCrashes) =>
  expect(startApp({}, { maxCrashes })).rejects.toThrow('maxCrashes'),
);

it.each([5, null])('rejects the removed option maxAttemptsWhenLate: %j', (maxAttemptsWhenLate) =>
  expect(startApp({}, { maxAttemptsWhenLate } as never)).rejects.toThrow(
    /maxAttemptsWhenLate is not supported.*Remove/,
  ),
);

it.each([2026, '2027'])('rejects the edition %j', (edition) =>
  expect(startApp({}, { edition } as never)).rejects.toThrow('edition is not supported'),
);

it('rejects in a test the options that would fail the boot', () =>
  expect(testApp(rootWith({ wokers: false } as never))).rejects.toThrow('wokers'));

const LEFTOVERS = { edition: 2027, steps: true } as never;

it.each<[string, (DynamicModule | Type)[]]>([
  ['forRoot', rootWith({})],
  ['other defaults', rootWith({ defaults: { timeoutMs: 1000 } })],
  ['forRootAsync', [HoldfastModule.forRootAsync({ useFactory: () => ({ store }) }), HoldfastTestingModule]],
  ['the testing module', [HoldfastTestingModule]],
  ['its connections', [HoldfastTestingModule.forRoot({ connections: { reports: {} } })]],
  ['leftover options in forRoot', rootWith(LEFTOVERS)],
  ['a leftover edition in the testing module', [HoldfastTestingModule.forRoot({ edition: 2027 } as never)]],
])('gives jobs 20 attempts with %s', async (_, imports) => {
  const { queue } = await testApp(imports);
  expect(await queue.job((await queue.enqueue('send', null)).id)).toMatchObject({ maxAttempts: 20 });
});

it('outlasts an outage of 30 minutes, and gives up within nine hours', async () => {
  let isDown = true;
  const Mail = processorOf(({ payload }) => (isDown || payload === 0) && Promise.reject(new Error('Down.')));
  const { queue, jobs } = await testApp(rootWith({}), [Mail]);
  await queue.enqueueMany(Array.from({ length: 20 }, (_, payload) => ({ name: 'send', payload })));
  await jobs.advance(HOUR_MS / 2);
  isDown = false;
  await jobs.advance(8.5 * HOUR_MS);
  expect(await queue.counts()).toMatchObject({ completed: 19, dead: 1 });
});

it.each([
  ['nobody', {}, {}],
  ['its queue', {}, { maxAttempts: 12 }],
  ['forRoot', { defaults: { maxAttempts: 12 } }, {}],
])('loses no tick to a failing one, whose attempts were set by %s', async (_, root, defaults) => {
  const ticks = HoldfastModule.registerQueue({ name: 'mail', defaults });
  const providers = [processorOf(() => Promise.reject(new Error('Down.')))];
  const app = await Test.createTestingModule({ imports: [...rootWith(root), ticks], providers }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  const queue = (await app.init()).get<Queue>(getQueueToken('mail'));
  await queue.schedule('send', { everyMs: 60_000 });
  await app.get(HoldfastTesting).advance(10 * 60_000);
  expect((await queue.getSchedule('send'))?.counts).toMatchObject({ enqueued: 10, skipped: 0 });
});

it('retries a step on its own, so that a catch sees only the final failure', async () => {
  const charge = vi.fn().mockRejectedValueOnce(new Error('Busy.')).mockResolvedValue('paid');
  const Mail = processorOf((_, { step }) => step.run('charge', charge).catch(() => 'refunded'));
  const { queue, jobs } = await testApp(rootWith({}), [Mail]);
  const { id } = await queue.enqueue('send', null);
  await jobs.advance(1000);
  expect(await queue.job(id)).toMatchObject({ result: 'paid' });
});

it('follows the defaults of the workers in a mixed fleet, and goes back with them', async () => {
  const directory = temporaryDirectory();
  const boot = (options: Partial<HoldfastOptions>, providers: Type[] = []) =>
    startApp({ imports: [mail], providers }, { directory, ...options });
  const attemptsOfProducer = async (options: Partial<HoldfastOptions>) => {
    const { app } = await boot(options);
    const queue = app.get<Queue>(getQueueToken('mail'));
    const job = await queue.job((await queue.enqueue('send', null, { delayMs: HOUR_MS })).id);
    await app.close();
    return job?.maxAttempts;
  };
  const { app: adopted } = await boot({ defaults: { maxAttempts: 7 } }, [processorOf(vi.fn())]);
  expect(await attemptsOfProducer({})).toBe(7);
  await adopted.close();
  await boot({}, [processorOf(vi.fn())]);
  expect([await attemptsOfProducer({}), await attemptsOfProducer({ defaults: { maxAttempts: 3 } })]).toEqual([20, 3]);
  expect(await attemptsOfProducer({})).toBe(20);
});

it('publishes that a queue is registered, so that a gateway in another process limits its attempts', async () => {
  const directory = temporaryDirectory();
  await (await startApp({ imports: [mail] }, { directory })).app.close();
  const reopened = await openLogStore({ directory });
  onTestFinished(() => reopened.close());
  expect(await readRules(reopened, 'mail')).toMatchObject({ isRegistered: true });
  expect(await readRules(reopened, 'other')).toMatchObject({ isRegistered: false });
});

describe('a result after an abort', () => {
  const readStream = (_: Job, { signal }: JobContext) => once(signal, 'abort').then(() => 'a fragment');

  async function outcomeAtShutdown(
    providers: Type[],
    started: () => boolean,
    prepare?: (workers: HoldfastWorkers) => void,
  ) {
    const directory = temporaryDirectory();
    const { app } = await startApp({ imports: [mail], providers }, { directory, graceMs: 0 });
    prepare?.(app.get(HoldfastWorkers));
    const { id } = await app.get<Queue>(getQueueToken('mail')).enqueue('send', null);
    await expect.poll(started).toBe(true);
    await app.close();
    const next = await startApp({ imports: [mail] }, { directory });
    return (await next.app.get<Queue>(getQueueToken('mail')).job(id))?.state;
  }

  it.each([
    [{}, 'ready'],
    [{ discardAbortedResults: false }, 'completed'],
  ])('leaves the job of a processor with %j %s', async (options, state) => {
    const handle = vi.fn(readStream);
    expect(await outcomeAtShutdown([processorOf(handle, options)], () => handle.mock.calls.length > 0)).toBe(state);
  });

  it('is discarded in a worker that is created at run time', async () => {
    let hasStarted = false;
    const handler = (job: Job, context: JobContext) => {
      hasStarted = true;
      return readStream(job, context);
    };
    expect(
      await outcomeAtShutdown(
        [],
        () => hasStarted,
        (workers) => workers.create({ queue: 'mail', handler }),
      ),
    ).toBe('ready');
  });

  it('reaches an interceptor as an error, so that it commits nothing', async () => {
    const seen: string[] = [];
    const intercept = (_: unknown, next: CallHandler) =>
      next.handle().pipe(tap({ next: () => seen.push('commit'), error: () => seen.push('rollback') }));
    @Processor('mail')
    class Mail {
      @Process()
      @UseInterceptors({ intercept })
      send(job: Job, context: JobContext) {
        seen.push('start');
        return readStream(job, context);
      }
    }
    expect(await outcomeAtShutdown([Mail], () => seen.length > 0)).toBe('ready');
    expect(seen).toEqual(['start', 'rollback']);
  });

  it('counts if only Holdfast has read the signal, for an Observable', async () => {
    let signal: AbortSignal | undefined;
    const Mail = processorOf((_, context) => {
      signal = signalOf(context);
      return from(once(signal, 'abort').then(() => 'whole'));
    });
    expect(await outcomeAtShutdown([Mail], () => signal !== undefined)).toBe('completed');
  });

  it('must be treated alike by all processors of a queue', async () => {
    @Processor('mail', { discardAbortedResults: false })
    class Previews {
      @Process('preview')
      preview() {}
    }
    await expect(testApp(rootWith({}), [Previews, processorOf(vi.fn())])).rejects.toThrow(
      /discardAbortedResults.*false in Previews and true in Mail/,
    );
  });
});
