import 'reflect-metadata';
import { Injectable } from '@nestjs/common';
import { expect, expectTypeOf, it } from 'vitest';
import { z } from 'zod';
import { startApp } from '../../test/start-app.js';
import {
  type ChunkContext,
  type ContextOf,
  defineQueue,
  getQueueToken,
  HoldfastModule,
  InjectQueue,
  type Job,
  type JobContext,
  type JobEvent,
  type JobOf,
  OnJobEvent,
  Process,
  Processor,
  type Queue,
  type QueueOf,
  typed,
  type WorkerEvents,
} from '../index.js';
import { createJob, createJobContext, HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

const Mail = defineQueue(
  'mail',
  {
    send: {
      payload: z.object({ to: z.string(), copies: z.number().default(1) }),
      result: typed<number>(),
      progress: z.number(),
    },
    purge: { payload: typed<{ id: string }>(), result: typed<string>() },
    digest: {},
  },
  { defaults: { maxAttempts: 2 } },
);
const imports = [HoldfastModule.registerQueue(Mail), HoldfastTestingModule];

@Injectable()
class Mailer {
  constructor(@InjectQueue(Mail) readonly mail: QueueOf<typeof Mail>) {}
}

@Processor(Mail, { concurrency: 2 })
class MailProcessor {
  @Process(Mail, 'send')
  async send({ payload }: JobOf<typeof Mail, 'send'>, context: ContextOf<typeof Mail, 'send'>) {
    context.progress(0.5);
    return payload.copies;
  }

  @Process(Mail, 'purge')
  purge(job: Job<{ id: string }>, _context: JobContext) {
    return job.payload.id;
  }

  @Process(Mail, 'digest')
  digest() {}
}

/** Only the compiler reads this class. */
class Mistakes {
  @Process(Mail, 'send', { chunk: { size: 10 }, concurrency: 2 })
  async chunk(jobs: JobOf<typeof Mail, 'send'>[], { of }: ChunkContext) {
    return jobs.map((job) => (of(job).attempt > 1 ? new Error('Too late.') : job.payload.copies));
  }

  @Process('purge', { chunk: { size: 10 } })
  async chunkWithoutResults(_jobs: readonly Job<{ id: string }>[]) {}

  // @ts-expect-error: a handler of chunks receives an array.
  @Process('purge', { chunk: { size: 10 } })
  chunkOfOne(_job: Job) {}

  // @ts-expect-error: the results have another type.
  @Process(Mail, 'send', { chunk: { size: 10 } })
  chunkResults() {
    return ['sent'];
  }

  // @ts-expect-error: a chunk has no steps.
  @Process('purge', { chunk: { size: 10 } })
  chunkWithSteps(_jobs: Job[], _context: ContextOf<typeof Mail, 'purge'>) {}

  // @ts-expect-error: the name is misspelt.
  @Process(Mail, 'sned')
  name() {}

  // @ts-expect-error: the payload has another type.
  @Process(Mail, 'send')
  payload(_job: Job<{ to: number }>) {
    return 1;
  }

  // @ts-expect-error: it takes the payload instead of the job, which also has an id.
  @Process(Mail, 'purge')
  parameter({ id }: { id: string }) {
    return id;
  }

  // @ts-expect-error: the result has another type.
  @Process(Mail, 'send')
  async result() {
    return 'sent';
  }

  calls(mail: QueueOf<typeof Mail>, context: ContextOf<typeof Mail, 'send'>, testing: HoldfastTesting) {
    // @ts-expect-error
    void mail.enqueue('send', { id: '1' });
    // @ts-expect-error
    mail.draft('sned', { to: 'ada' });
    // @ts-expect-error
    context.progress('half');
    // @ts-expect-error
    testing.expectEnqueued(Mail, { name: 'send', payload: { to: 1 } });
    // @ts-expect-error
    createJob(Mail, 'purge', { id: 1 });
  }
}

expectTypeOf(Mistakes).toBeConstructibleWith();

it('types the producer, the processor and the test helpers', async () => {
  const { app } = await startApp({ imports, providers: [Mailer, MailProcessor] });
  const { mail } = app.get(Mailer);
  const testing = app.get(HoldfastTesting);
  await expect(mail.enqueue('send', {} as never)).rejects.toMatchObject({ code: 'INVALID_PAYLOAD' });
  const { id } = await mail.enqueue('send', { to: 'ada' }, { dedupe: { key: 'ada', until: 'deleted' } });
  expect(testing.expectEnqueued(Mail, { name: 'send' }, { times: 1 })[0]?.payload.to).toBe('ada');
  expect(testing.enqueued({ queue: Mail })).toHaveLength(1);
  testing.expectNotEnqueued(Mail, { name: 'purge' });
  await testing.drain();

  expectTypeOf(await mail.waitFor(id)).toEqualTypeOf<number>();
  expectTypeOf(await mail.waitFor(String(id))).toBeUnknown();
  for await (const { progress } of mail.watch(id)) expectTypeOf(progress).toEqualTypeOf<number | undefined>();
  const job = await app.get(getQueueToken(Mail)).jobByKey('ada');
  expect(job?.name === 'send' && [job.payload.to, job.result?.toFixed(), job.maxAttempts]).toEqual(['ada', '1', 2]);
  expect(await mail.jobByKey('grace')).toBeUndefined();
});

it('lists jobs with the types of their names, and cleans them by the virtual clock', async () => {
  const { app } = await startApp({ imports, providers: [Mailer, MailProcessor] });
  const [{ mail }, testing] = [app.get(Mailer), app.get(HoldfastTesting)];
  const plain = app.get<Queue<{ send: { to: string }; purge: { id: string } }>>(getQueueToken('mail'));
  await mail.enqueue('send', { to: 'ada' });
  await mail.enqueue('purge', { id: 'p' });
  await testing.drain();

  const seen: (string | undefined)[] = [];
  for await (const job of mail.jobs({ name: 'send' })) seen.push(job.payload.to, job.result?.toFixed());
  for await (const job of mail.jobs()) if (job.name === 'purge') seen.push(job.result);
  for await (const job of plain.jobs({ name: 'purge' })) seen.push(job.payload.id);
  for await (const job of plain.jobs({ states: ['completed'] })) if (job.name === 'send') seen.push(job.payload.to);
  expect(seen).toEqual(['ada', '1', 'p', 'p', 'ada']);
  // @ts-expect-error: the name is misspelt.
  mail.jobs({ name: 'sned' });

  expect(await mail.clean({ state: 'completed', olderThanMs: 60_000 })).toMatchObject({ done: 0 });
  await testing.advance(60_000);
  expect(await mail.clean({ state: 'completed', olderThanMs: 60_000 })).toMatchObject({ done: 2 });
});

it('builds the arguments of a handler', async () => {
  const context = createJobContext({ dependencies: { render: { jobId: 'a', state: 'completed', result: 'pdf' } } });
  const job = createJob(Mail, 'send', { to: 'ada', copies: 3 }, { attempt: 2 });
  expect(await new MailProcessor().send(job, context)).toBe(3);
  expect(job).toMatchObject({ queue: 'mail', name: 'send', attempt: 2, maxAttempts: 2 });
  expect(context.reported.progress).toEqual([0.5]);
  expect(await context.dependencies()).toMatchObject({ render: { result: 'pdf' } });
});

it('fails the boot for a handler that does not belong to the definition', async () => {
  @Processor(Mail)
  class Misspelt {
    @Process('sned') send() {}
  }
  @Processor(Mail)
  class Foreign {
    @Process(defineQueue('print', { digest: {} }), 'digest') digest() {}
  }
  await expect(startApp({ imports, providers: [Misspelt] })).rejects.toThrow('"sned", which is not defined');
  await expect(startApp({ imports, providers: [Foreign] })).rejects.toThrow('another queue, "print"');
  expect(() => defineQueue('mail', { send: z.string() as never })).toThrow('{ payload: schema }');
});

it('types the payload and the error of a hook', async () => {
  const seen: unknown[] = [];
  @Processor(Mail)
  class Hooks {
    @OnJobEvent('started')
    onStarted({ job }: JobEvent<'started', typeof Mail>) {
      if (job.name === 'send') seen.push(job.payload.copies);
    }

    @OnJobEvent('completed')
    onCompleted({ job }: JobEvent<'completed', { to: string }>) {
      seen.push(job.payload.to);
    }

    @OnJobEvent('failed')
    @OnJobEvent('dead')
    onFailure({ job, failure }: JobEvent<'failed' | 'dead', { to: string }>) {
      expectTypeOf(job.payload).toEqualTypeOf<{ to: string } | undefined>();
      expectTypeOf(failure).toEqualTypeOf<Error>();
    }

    @OnJobEvent('error')
    onError({ job, failure }: JobEvent<'error'>) {
      seen.push(job?.payload, failure.message);
    }

    @OnJobEvent('dead')
    withoutPayload(_event: WorkerEvents['dead']) {}

    // @ts-expect-error: a completed job has no error.
    @OnJobEvent('completed')
    wrongEvent(_event: JobEvent<'dead'>) {}
  }
  const { app } = await startApp({ imports, providers: [Mailer, MailProcessor, Hooks] });
  await app.get(Mailer).mail.enqueue('send', { to: 'ada' });
  await app.get(HoldfastTesting).drain();
  expect(seen).toEqual([1, 'ada']);
});
