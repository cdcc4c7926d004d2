import 'reflect-metadata';
import type { ServerResponse } from 'node:http';
import type { FastifyAdapter } from '@nestjs/platform-fastify';
import { expect, expectTypeOf, it } from 'vitest';
import { z } from 'zod';
import { startApp } from '../../test/start-app.js';
import {
  type ChunkContext,
  type ContextOf,
  defineQueue,
  getQueueToken,
  HoldfastModule,
  type HoldfastWorkers,
  type Job,
  type JobContext,
  type JobOf,
  type NameOf,
  Process,
  Processor,
  type ProgressContext,
  type Queue,
  type QueueDefinition,
  type QueueOf,
  type StepContext,
  type StreamContext,
  type StreamUpdate,
  sendStream,
  typed,
  WorkerHost,
} from '../index.js';
import { createJob, createJobContext, HoldfastTestingModule } from '../testing/index.js';

const Answers = defineQueue('answers', {
  answer: { payload: typed<string>(), stream: typed<string>(), progress: typed<number>() },
  count: { stream: z.number() },
  purge: {},
});

type FastifyReply = Exclude<Parameters<FastifyAdapter['setHeader']>[0], ServerResponse>;

@Processor(Answers)
class AnswersProcessor {
  @Process(Answers, 'answer')
  answer({ payload }: JobOf<typeof Answers, 'answer'>, { stream }: ContextOf<typeof Answers, 'answer'>) {
    for (const word of payload.split(' ')) stream(word, { keep: false });
  }

  @Process(Answers, 'count')
  count(_job: Job, { stream }: StreamContext<number>) {
    stream(1);
  }

  @Process(Answers, 'purge')
  purge(_job: Job, { stream }: StreamContext<Date>) {
    stream(new Date());
  }
}

/** Only the compiler reads this class. */
class Calls extends WorkerHost {
  process(_job: Job, _context: StreamContext<string>) {}

  @Process('answer')
  untyped(_job: Job, _context: StreamContext<string>) {}

  @Process(Answers, 'answer')
  withoutStream(_job: Job, _context: JobContext) {}

  // @ts-expect-error: the job streams strings.
  @Process(Answers, 'answer')
  otherValues(_job: Job, _context: StreamContext<number>) {}

  // @ts-expect-error: the context is that of another job.
  @Process(Answers, 'answer')
  otherJob(_job: Job, _context: ContextOf<typeof Answers, 'count'>) {}

  // @ts-expect-error: a chunk has no stream.
  @Process('answer', { chunk: { size: 10 } })
  chunk(_jobs: Job[], _context: StreamContext) {}

  contexts(answer: ContextOf<typeof Answers, 'answer'>, purge: ContextOf<typeof Answers, 'purge'>) {
    answer satisfies StreamContext<string>;
    // @ts-expect-error
    answer.stream(1);
    // @ts-expect-error
    answer.progress('half');
    expectTypeOf(purge).toEqualTypeOf<ProgressContext<unknown>>();
  }

  async updates(answers: QueueOf<typeof Answers>, plain: Queue<{ answer: string }>) {
    const { id } = await answers.enqueue('count', null);
    expectTypeOf(answers.stream(id, { after: 'cursor' })).toEqualTypeOf<AsyncIterable<StreamUpdate<number>>>();
    expectTypeOf(answers.stream(String(id))).toEqualTypeOf<AsyncIterable<StreamUpdate>>();
    const answer = await answers.enqueue('answer', 'Why?');
    expectTypeOf(answers.stream(answer.id, { tail: 0, progress: true })).toEqualTypeOf<
      AsyncIterable<StreamUpdate<string, number>>
    >();
    expectTypeOf(plain.stream(id)).toEqualTypeOf<AsyncIterable<StreamUpdate>>();
  }

  routes(response: ServerResponse, reply: FastifyReply, answers: QueueOf<typeof Answers>, plain: Queue<{ a: 1 }, 1>) {
    sendStream(response, answers, 'id');
    sendStream(reply, plain, 'id');
    // @ts-expect-error: this is the global type of `fetch`, which an editor does not replace with Express's.
    sendStream(new Response(), answers, 'id');
  }

  workers(workers: HoldfastWorkers) {
    workers.create({ queue: 'answers', handler: (_job, { stream }: StreamContext<string>) => stream('word') });
    workers.create<{ answer: string }>({
      queue: 'answers',
      handlers: { answer: ({ payload }, { stream }: StreamContext<string>) => stream(payload) },
    });
  }

  /** Contexts that were built before streams existed. */
  byHand(base: StepContext, chunk: ChunkContext) {
    base satisfies ContextOf<typeof Answers, 'purge'>;
    const extras = { reported: { progress: [], lines: [] }, runDeferred: async () => {} };
    ({ ...chunk, ...base, ...extras }) satisfies ReturnType<typeof createJobContext>;
  }

  generic<Definition extends QueueDefinition, Name extends NameOf<Definition>>(
    base: StepContext,
    response: ServerResponse,
    queue: QueueOf<Definition>,
  ): ContextOf<Definition, Name> {
    sendStream(response, queue, 'id');
    return base;
  }

  genericName<Name extends NameOf<typeof Plain>>(base: StepContext): ContextOf<typeof Plain, Name> {
    return base;
  }

  // biome-ignore lint/suspicious/noExplicitAny: applications write this.
  withAny(base: StepContext): ContextOf<any, any> {
    return base;
  }
}

const Plain = defineQueue('plain', { one: {}, other: { progress: typed<number>() } });

expectTypeOf(Calls).toBeConstructibleWith();

it('types the values from the handler to the reader', async () => {
  const imports = [HoldfastModule.registerQueue(Answers), HoldfastTestingModule.forRoot({ inline: true })];
  const { app } = await startApp({ imports, providers: [AnswersProcessor] });
  const answers = app.get(getQueueToken(Answers));
  const { id } = await answers.enqueue('answer', 'one two');
  const words: string[] = [];
  for await (const { values } of answers.stream(id)) words.push(...values);
  expect(words).toEqual(['one', 'two']);
});

it('collects the values of a handler that a test calls directly', () => {
  const context = createJobContext();
  new AnswersProcessor().answer(createJob(Answers, 'answer', 'one two'), context);
  context.stream(undefined);
  expect(context.streamed).toEqual(['one', 'two']);

  const own: number[] = [];
  const replaced = createJobContext({ stream: (value: number) => void own.push(value) });
  new AnswersProcessor().count(createJob(Answers, 'count', null), replaced);
  expect([own, replaced.streamed]).toEqual([[1], []]);
});

it('collects errors as readers get them', () => {
  const context = createJobContext();
  context.stream({ error: new RangeError('Too long') });
  context.progress(new RangeError('Too long'));
  const error = { name: 'RangeError', message: 'Too long' };
  expect([context.streamed, context.reported.progress]).toStrictEqual([[{ error }], [error]]);
});
