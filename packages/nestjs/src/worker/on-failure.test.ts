import { AsyncLocalStorage } from 'node:async_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { CancelJob, Snooze } from '@holdfast/contract';
import { Logger, UseInterceptors } from '@nestjs/common';
import { map } from 'rxjs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken } from '../holdfast.tokens.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

const storage = new AsyncLocalStorage();
const around = ({ name }, _, work) => storage.run(name, work);
const decline = () => Promise.reject(Object.assign(new Error('Declined'), { code: 'card_declined' }));

@Processor('mail', { retryOnError: false })
class Mail {
  @Process()
  handle({ name }) {
    throw { snooze: new Snooze(1e9), cancel: new CancelJob() }[name] ?? new Error('No route');
  }
}

@Processor('orders')
class Orders {
  @Process()
  async handle({ name }, { step }) {
    if (name === 'quote') await decline();
    await step.sleep('wait', 1000);
    await step.run('pay', decline);
  }
}

async function setUp(options, imports = [HoldfastTestingModule]) {
  const queues = HoldfastModule.registerQueue({ name: 'mail' }, { name: 'orders', defaults: { maxAttempts: 2 } });
  const { app } = await startApp({ imports: [queues, ...imports], providers: [Mail, Orders] }, { around, ...options });
  return { app, mail: app.get(getQueueToken('mail')), orders: app.get(getQueueToken('orders')) };
}

it('passes the failures of all queues and steps to onFailure, in the context of around', async () => {
  const seen = [];
  const onFailure = ({ kind, step, failure }) => seen.push([storage.getStore(), kind, step, failure.code]);
  const { app, mail, orders } = await setUp({ onFailure });
  for (const name of ['snooze', 'cancel', 'send']) await mail.enqueue(name, null);
  for (const name of ['order', 'quote']) {
    await orders.enqueue(name, null);
    await app.get(HoldfastTesting).advance(60_000);
  }
  expect(seen).toEqual([
    ['send', 'dead', undefined, undefined],
    ['order', 'stepFailed', 'pay', 'card_declined'],
    ['order', 'stepFailed', 'pay', 'card_declined'],
    ['order', 'dead', undefined, 'STEP_FAILED'],
    ['quote', 'failed', undefined, 'card_declined'],
    ['quote', 'dead', undefined, 'card_declined'],
  ]);
});

it('logs failures in the context of around', async () => {
  const { app, orders } = await setUp({});
  const contexts = [];
  for (const level of ['warn', 'error'])
    vi.spyOn(Logger.prototype, level).mockImplementation(() => contexts.push(storage.getStore()));
  onTestFinished(() => vi.restoreAllMocks());
  await orders.enqueue('order', null);
  await app.get(HoldfastTesting).advance(60_000);
  expect(contexts).toEqual(Array(3).fill('order'));
});

it('logs the attempts of a step, not those of its job', async () => {
  const { app, orders } = await setUp({});
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => vi.restoreAllMocks());
  await orders.enqueue('order', null);
  await app.get(HoldfastTesting).advance(60_000);
  expect(warn.mock.calls.flatMap(([line]) => line.match(/attempt \d of \d/g))).toEqual([
    'attempt 1 of 2',
    'attempt 2 of 2',
  ]);
});

it('waits for onFailure at shutdown', async () => {
  const reported = vi.fn();
  const onFailure = vi.fn(() => sleep(200).then(reported));
  const { app, orders } = await setUp({ onFailure }, []);
  await orders.enqueue('order', null, { maxAttempts: 1 });
  await vi.waitFor(() => expect(onFailure).toHaveBeenCalled());
  await app.close();
  expect(reported).toHaveBeenCalledTimes(2);
});

it("does not let one processor's retryOnError end the retries of another", async () => {
  @Processor('mail')
  class Newsletter {
    @Process('news')
    send() {}
  }
  const imports = [HoldfastModule.registerQueue({ name: 'mail' })];
  await expect(startApp({ imports, providers: [Mail, Newsletter] })).rejects.toThrow(
    /retryOnError.*false in Mail and true in Newsletter/,
  );
});

it("asks the retryOnError function of each job's own processor", async () => {
  const calls = [];
  const processor = (name, options) => {
    @Processor('mail', options)
    class Sender {
      @Process(name)
      send(job, { step }) {
        const call = () => calls.push(job.name) && decline();
        return job.name === 'news' ? step.run('send', call) : call();
      }
    }
    return Sender;
  };
  const providers = [
    processor('news', { retryOnError: ({ code }) => code !== 'card_declined' }),
    processor('code', { retryOnError: (_, { attempt }) => attempt < 2 }),
    processor('receipt', {}),
    processor(undefined, { retryOnError: () => false }),
  ];
  const imports = [HoldfastModule.registerQueue({ name: 'mail', defaults: { maxAttempts: 3 } }), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers });
  for (const name of ['news', 'code', 'receipt', 'other']) await app.get(getQueueToken('mail')).enqueue(name, null);
  await app.get(HoldfastTesting).advance(60_000);
  expect(calls.toSorted()).toEqual(['code', 'code', 'news', 'other', 'receipt', 'receipt', 'receipt']);
});

it('makes the job of a generator dead, although an interceptor wraps what it returns', async () => {
  @Processor('reports')
  @UseInterceptors({ intercept: (_, next) => next.handle().pipe(map((data) => ({ data }))) })
  class Reports {
    @Process()
    async *report() {}
  }
  const imports = [HoldfastModule.registerQueue({ name: 'reports' }), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers: [Reports] });
  const queue = app.get(getQueueToken('reports'));
  const { id } = await queue.enqueue('report', null);
  await app.get(HoldfastTesting).advance(60_000);
  expect(await queue.job(id)).toMatchObject({ state: 'dead', attempts: 1 });
});
