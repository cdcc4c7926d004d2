import 'reflect-metadata';
import { expect, expectTypeOf, it } from 'vitest';
import { z } from 'zod';
import { startApp } from '../../test/start-app.js';
import {
  type ContextOf,
  defineQueue,
  getQueueToken,
  HoldfastModule,
  type JobOf,
  type NameOf,
  Process,
  Processor,
  type Queue,
  type QueueDefinition,
  type QueueOf,
  type StepContext,
  typed,
} from '../index.js';
import { createJobContext, HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

interface Review {
  approved: { by: string };
  rejected: { reason: string };
  withdrawn: undefined;
}

const Returns = defineQueue('returns', {
  review: { result: typed<string>(), messages: typed<Review>() },
  refund: { messages: z.object({ paid: z.number() }) },
  report: {},
});
const Mail = defineQueue('mail', { send: { payload: typed<string>() } });
const KEY = { key: 'c-1' };
const timeoutMs = 1000;

@Processor(Returns)
class ReturnsProcessor {
  @Process(Returns, 'review')
  async review(_job: JobOf<typeof Returns, 'review'>, { step }: ContextOf<typeof Returns, 'review'>) {
    const review = await step.receive('review', { messages: ['approved', 'withdrawn'], timeoutMs });
    expectTypeOf(review?.name).toEqualTypeOf<'approved' | 'withdrawn' | undefined>();
    return review?.name === 'approved' ? review.payload.by : 'nobody';
  }
}

/** The declaration that 0.3.0 emits for a definition. */
type Compiled = QueueDefinition<{ send: { input: string; payload: string; result: unknown; progress: unknown } }>;

/** Only the compiler reads this class. */
class Calls {
  async send(returns: QueueOf<typeof Returns, 'transaction'>, anyId: string, name: 'approved' | 'rejected') {
    const { id } = await returns.enqueue('review', null);
    await returns.send(id, 'withdrawn');
    await returns.send(id, 'rejected', { reason: 'late' }, { requestId: 'r', transaction: 'transaction' });
    await returns.send(id, name, { by: 'ada', reason: 'late' });
    await returns.send(anyId, 'paid', 5);
    await returns.send(KEY, 'paid', 5);
    await returns.send(KEY, 'approved', { by: 'ada' });
    // @ts-expect-error: the name is misspelt.
    await returns.send(id, 'aproved');
    // @ts-expect-error: the name is misspelt.
    await returns.send(KEY, 'aproved', { by: 'ada' });
    // @ts-expect-error: the name is misspelt.
    await returns.send(anyId, 'aproved', { by: 'ada' });
    // @ts-expect-error: the payload is missing.
    await returns.send(id, 'approved');
    // @ts-expect-error: the payload is that of another message.
    await returns.send(KEY, 'approved', { reason: 'late' });
    // @ts-expect-error: the message is for another job.
    await returns.send(id, 'paid', 5);
  }

  async unionOfNames<Name extends keyof Review>(
    returns: QueueOf<typeof Returns>,
    message: { name: 'approved'; payload: { by: string } } | { name: 'withdrawn'; payload?: undefined },
    generic: { name: Name; payload: Review[Name] },
  ) {
    await returns.send(KEY, message.name, message.payload);
    await returns.send(KEY, generic.name, generic.payload);
    [KEY, 'withdrawn'] satisfies Parameters<typeof returns.send>;
    returns.send = async (_to, name, ..._rest) => (name === 'paid' ? 'ended' : 'stored');
    // @ts-expect-error: one of the names needs a payload.
    await returns.send(KEY, message.name);
  }

  async receive({ step }: ContextOf<typeof Returns, 'refund'>) {
    const payment = await step.receive('payment', { messages: ['paid'], timeoutMs });
    expectTypeOf(payment?.payload).toEqualTypeOf<number | undefined>();
    // @ts-expect-error: the message is for another job.
    await step.receive('review', { messages: ['approved'], timeoutMs });
  }

  async jobWithoutMessages(returns: QueueOf<typeof Returns>, { step }: ContextOf<typeof Returns, 'report'>) {
    await returns.send((await returns.enqueue('report', null)).id, 'any', 1);
    expectTypeOf((await step.receive('any', { messages: ['any'], timeoutMs }))?.payload).toBeUnknown();
  }

  async queueWithoutMessages(mail: QueueOf<typeof Mail>, context: ContextOf<typeof Mail, 'send'>) {
    expectTypeOf(mail.send).parameters.toEqualTypeOf<Parameters<Queue['send']>>();
    await mail.send(KEY, 'any');
    await mail.send('id', 'any', 1, { requestId: 'r' });
    expectTypeOf(Mail).toEqualTypeOf<Compiled>();
    expectTypeOf(context.step).toEqualTypeOf<StepContext['step']>();
    expectTypeOf((await context.step.receive('any', { messages: ['any'], timeoutMs }))?.payload).toBeUnknown();
    await context.step.receive<Review>('review', { messages: ['approved'], timeoutMs });
  }

  // biome-ignore lint/suspicious/noExplicitAny: applications write this.
  async withAny(queue: QueueOf<any>, { step }: ContextOf<any, any>) {
    await queue.send(KEY, 'any', 1);
    await step.receive('any', { messages: ['any'], timeoutMs });
  }

  async generic<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
    queue: QueueOf<Definition>,
    name: string,
    args: Parameters<QueueOf<Definition>['send']>,
  ): Promise<StepContext> {
    const context: ContextOf<Definition, Name> = createJobContext();
    await queue.send(KEY, name, 1);
    await queue.send(...args);
    queue.send = async () => 'stored';
    await context.step.receive('any', { messages: ['any', name], timeoutMs });
    return context;
  }

  async genericName<Name extends NameOf<typeof Mail>>({ step }: ContextOf<typeof Mail, Name>) {
    await step.receive('any', { messages: ['any'], timeoutMs });
  }

  widen(mail: QueueOf<typeof Mail>, context: ContextOf<typeof Returns, 'review'>) {
    mail satisfies Queue<{ send: string }>;
    mail satisfies QueueOf<Compiled>;
    context satisfies StepContext;
  }
}

expectTypeOf(Calls).toBeConstructibleWith();

it('delivers a typed message', async () => {
  const imports = [HoldfastModule.registerQueue(Returns), HoldfastTestingModule];
  const { app } = await startApp({ imports, providers: [ReturnsProcessor] });
  const returns = app.get(getQueueToken(Returns));
  const { id } = await returns.enqueue('review', null);
  expect(await returns.send(id, 'approved', { by: 'ada' })).toBe('stored');
  await app.get(HoldfastTesting).drain();
  expect(await returns.waitFor(id)).toBe('ada');
});

it('accepts the context of a test', async () => {
  const context = createJobContext({ steps: { review: { name: 'approved', payload: { by: 'ada' } } } });
  expect(await new ReturnsProcessor().review({} as never, context)).toBe('ada');
});
