import 'reflect-metadata';
import { type CallHandler, type Type, UseFilters, UseInterceptors } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { of, tap } from 'rxjs';
import { expect, expectTypeOf, it, onTestFinished, vi } from 'vitest';
import {
  getQueueToken,
  HoldfastModule,
  InjectQueue,
  type Job,
  JobContext,
  Process,
  Processor,
  Queue,
  Snooze,
  type StepContext,
  type StepRun,
} from '../index.js';
import { createJob, createJobContext, HoldfastTesting, HoldfastTestingModule } from './index.js';

const WEEK_MS = 604_800_000;

@Processor('orders')
class Orders {
  constructor(@InjectQueue('orders') private readonly orders: Queue) {}

  @Process('order')
  async order(_job: Job, { step }: StepContext) {
    const charge = await step.run('charge', async () => ({ cents: 5 }));
    const last = await step.run('observe', () => of(1, 2));
    expectTypeOf(last).toEqualTypeOf<number>();
    expect(last).toBe(2);
    expectTypeOf(await step.run('parse', () => JSON.parse('1'))).toBeAny();
    expectTypeOf(await step.run('fetch', async () => JSON.parse('1'))).toBeAny();
    expectTypeOf(await step.run('count', async ({ cursor }: StepRun<number>) => [cursor ?? 0])).toEqualTypeOf<
      number[]
    >();
    const row = await step.transaction('insert', ({ record }) => record({ id: 7 }, { transaction: {} }));
    const review = await step.receive('review', { key: 'o-1', messages: ['yes', 'no'], timeoutMs: WEEK_MS });
    expectTypeOf({ charge, row }).toEqualTypeOf<{ charge: { cents: number }; row: { id: number } }>();
    expectTypeOf(review?.name).toEqualTypeOf<'yes' | 'no' | undefined>();
    return [charge.cents, row.id, review?.name ?? 'timeout'];
  }

  @Process('parent')
  parent(_job: Job, { step }: StepContext) {
    return step.spawn('children', [this.orders.draft('order', null)]);
  }
}

async function start(processor: Type, inline = false) {
  const imports = [
    HoldfastTestingModule.forRoot({ inline, now: new Date('2020-01-01') }),
    HoldfastModule.registerQueue({ name: 'orders' }),
  ];
  const app = await Test.createTestingModule({ imports, providers: [processor] }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  return {
    orders: app.get<Queue<Record<string, null>, object>>(getQueueToken('orders')),
    testing: app.get(HoldfastTesting),
  };
}

it('advance() runs a job that waits for a week', async () => {
  const { orders, testing } = await start(Orders);
  const { id } = await orders.enqueue('parent', null);
  expect(await testing.advance(WEEK_MS - 1)).toMatchObject({ completed: 0, failed: 0 });
  testing.expectEnqueued({ name: 'order' }, { times: 1 });
  expect(await testing.advance(1)).toMatchObject({ completed: 2 });
  expect(await orders.job(id)).toMatchObject({ attempts: 1, result: [{ result: [5, 7, 'timeout'] }] });
});

it('advance() cancels the jobs that a cancelled job has spawned', async () => {
  const { orders, testing } = await start(Orders);
  const { id } = await orders.enqueue('parent', null);
  await testing.drain();
  await orders.cancel([id]);
  await testing.advance(10_000);
  expect(await orders.counts()).toMatchObject({ cancelled: 2 });
});

it.each([false, true])('a message resumes its job without time passing (inline: %s)', async (inline) => {
  const { orders, testing } = await start(Orders, inline);
  const { id } = await orders.enqueue('order', null);
  if (!inline) await testing.drain();
  await orders.send({ key: 'o-1' }, 'yes', null, { transaction: {} });
  if (!inline) await testing.drain();
  expect(await orders.job(id)).toMatchObject({ result: [5, 7, 'yes'] });
});

const file = new URL('../../../core/test/isolation/handlers/steps.mjs', import.meta.url);

it.each(['sleep', 'nap'])(
  'interceptors see the wait of %s as a Snooze, which a filter cannot swallow',
  async (name) => {
    const error = vi.fn();
    @UseInterceptors({ intercept: (_: unknown, next: CallHandler) => next.handle().pipe(tap({ error })) })
    @UseFilters({ catch: () => 'handled' })
    @Processor('orders', { isolation: 'thread', file, names: ['nap'] })
    class Sleeper {
      @Process('sleep')
      sleep(@JobContext() { step }: StepContext) {
        return step.sleep('nap', 60_000);
      }
    }
    const { orders, testing } = await start(Sleeper);
    await orders.enqueue(name, null);
    expect(await testing.drain({ timeoutMs: 30_000 })).toMatchObject({ released: 1, completed: 0 });
    expect(error).toHaveBeenCalledExactlyOnceWith(expect.any(Snooze));
  },
  60_000,
);

it('createJobContext runs steps directly, unless their results are given', async () => {
  const context = createJobContext({ steps: { review: { name: 'no' } } });
  expect(await new Orders({} as Queue).order(createJob('orders', 'order', null), context)).toEqual([5, 7, 'no']);
});
