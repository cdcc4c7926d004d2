import { Injectable, Logger, Scope, UseInterceptors } from '@nestjs/common';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import {
  getQueueToken,
  HoldfastModule,
  InjectQueue,
  JobContext,
  jobArguments,
  Payload,
  Process,
  Processor,
  StoreClosedError,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../testing/index.js';

const defaults = { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 60_000 } } as const;
const answers = () => HoldfastModule.registerQueue({ name: 'answers', defaults });

@Processor('answers')
class Answers {
  @Process('words')
  words({ payload }, { stream }) {
    for (const word of payload) stream(word);
  }

  @Process('oversized')
  oversized(_job, { stream }) {
    const large = 'x'.repeat(5 * 1024 * 1024);
    for (const value of ['one', large, large, 'two']) stream(value);
  }

  @Process('retried')
  retried({ attempt }, { stream }) {
    stream(`attempt ${attempt}`, { keep: true });
    stream(attempt === 1 ? 'wrong' : 'right');
    if (attempt === 1) throw new Error('The model has failed.');
  }

  @Process('agent')
  async agent(_job, { stream, step }) {
    await step.run('plan', () => stream('plan'));
    stream('waiting');
    await step.sleep('pause', 60_000);
    await step.run('act', () => stream('act'));
  }
}

/** Applies updates as a client does. `done` resolves to the values at the end. */
function follow(queue, id) {
  const page = { values: [] as unknown[], last: undefined };
  async function read() {
    for await (const update of queue.stream(id)) {
      Object.assign(page, { values: [...(update.reset ? [] : page.values), ...update.values], last: update });
    }
    return page.values;
  }
  return Object.assign(page, { done: read() });
}

async function run(app, name, payload = null) {
  const queue = app.get(getQueueToken('answers'));
  return follow(queue, (await queue.enqueue(name, payload)).id);
}

describe("a processor's stream", () => {
  it('works in a request-scoped processor, its interceptor and with parameter decorators', async () => {
    const intercept = (host, next) => {
      jobArguments(host).context.stream('interceptor');
      return next.handle();
    };
    @Processor('answers')
    @Injectable({ scope: Scope.REQUEST })
    @UseInterceptors({ intercept })
    class Scoped {
      @Process('echo')
      echo(@Payload() word: string, @JobContext() { stream }) {
        stream(word);
      }
    }
    const { app } = await startApp({ imports: [answers()], providers: [Scoped] });
    const pages = await Promise.all([run(app, 'echo', 'one'), run(app, 'echo', 'two')]);
    expect(await Promise.all(pages.map(({ done }) => done))).toEqual([
      ['interceptor', 'one'],
      ['interceptor', 'two'],
    ]);
  });

  it('works in an isolated processor', { timeout: 60_000 }, async () => {
    @Processor('answers', { isolation: 'thread', file: new URL('../../test/streams/handlers.mjs', import.meta.url) })
    class Isolated {}
    const { app } = await startApp({ imports: [answers()], providers: [Isolated] });
    expect(await (await run(app, 'words', ['one', 2n])).done).toEqual(['one', 2n]);
  });

  it('logs an invalid value once, and completes the job', async () => {
    const logged = vi.spyOn(Logger.prototype, 'error').mockImplementation(() => {});
    onTestFinished(() => logged.mockRestore());
    const { app } = await startApp({ imports: [answers()], providers: [Answers] });
    const page = await run(app, 'oversized');
    expect(await page.done).toEqual(['one', 'two']);
    expect(page.last).toMatchObject({ end: 'completed', incomplete: true });
    expect(logged.mock.calls.map(([line]) => line)).toEqual([
      expect.stringMatching(/^Job .* lost some of its progress, log or stream: /),
    ]);
  });
});

describe("the injected queue's stream", () => {
  it('rejects at shutdown and afterwards', async () => {
    const { app } = await startApp({ imports: [answers()] });
    const queue = app.get(getQueueToken('answers'));
    const { id } = await queue.enqueue('words', []);
    const updates = queue.stream(id);
    await updates.next();
    const pending = updates.next().catch((error) => error);
    await app.close();
    expect(await pending).toBeInstanceOf(StoreClosedError);
    await expect(queue.stream(id).next()).rejects.toThrow('Continue from the last cursor');
  });

  it('ends at return(), and rejects with the reason of its signal', async () => {
    const { app } = await startApp({ imports: [answers()] });
    const queue = app.get(getQueueToken('answers'));
    const { id } = await queue.enqueue('words', []);
    const stop = new AbortController();
    const readers = [queue.stream(id), queue.stream(id, { signal: stop.signal })];
    await Promise.all(readers.map((updates) => updates.next()));
    const pending = Promise.allSettled(readers.map((updates) => updates.next()));
    await readers[0].return();
    stop.abort('enough');
    expect(await pending).toMatchObject([{ value: { done: true } }, { reason: 'enough' }]);
  });

  it.each(['onApplicationBootstrap', 'onModuleDestroy', 'beforeApplicationShutdown'])(
    'runs the job that %s follows',
    async (hook) => {
      let values: unknown;
      @Injectable()
      class Follower {
        @InjectQueue('answers') queue;

        async [hook]() {
          values = await follow(this.queue, (await this.queue.enqueue('words', ['one'])).id).done;
        }
      }
      const { app } = await startApp({ imports: [answers()], providers: [Answers, Follower] });
      await app.close();
      expect(values).toEqual(['one']);
    },
  );
});

describe('streams in the testing module', () => {
  async function start(options = {}) {
    const imports = [HoldfastTestingModule.forRoot(options), answers()];
    const { app } = await startApp({ imports, providers: [Answers] });
    return { app, jobs: app.get(HoldfastTesting) };
  }

  it('reach a reader without virtual time passing', async () => {
    const { app, jobs } = await start();
    const startMs = jobs.now;
    const page = await run(app, 'words', ['one', 'two', 'three']);
    expect(await jobs.drain()).toMatchObject({ completed: 1 });
    expect(await page.done).toEqual(['one', 'two', 'three']);
    expect(jobs.now).toBe(startMs);
  });

  it('are complete after an inline enqueue', async () => {
    const { app } = await start({ inline: true });
    expect(await (await run(app, 'words', ['one', 'two'])).done).toEqual(['one', 'two']);
  });

  it('show a failed attempt until the retry replaces it', async () => {
    const { app, jobs } = await start();
    const page = await run(app, 'retried');
    await jobs.drain();
    await expect.poll(() => page.values).toEqual(['attempt 1', 'wrong']);
    await jobs.advance(3_600_000);
    expect((await page.done).toSorted()).toEqual(['attempt 1', 'attempt 2', 'right']);
  });

  it.each([false, true])('have the values of steps once, with replayAfterEachStep: %s', async (replayAfterEachStep) => {
    const { app, jobs } = await start({ replayAfterEachStep });
    const page = await run(app, 'agent');
    await jobs.drain();
    await expect.poll(() => page.values).toEqual(['plan', 'waiting']);
    await jobs.advance(60_000);
    expect(await page.done).toEqual(['plan', 'waiting', 'act']);
  });

  it('arrive while the handler is still running', async () => {
    @Processor('answers')
    class Talker {
      @Process('talk')
      async talk(_job, { stream }) {
        for (const word of ['one', 'two']) {
          stream(word);
          await vi.waitUntil(() => page.values.includes(word));
        }
      }
    }
    const { app } = await startApp({ imports: [HoldfastTestingModule, answers()], providers: [Talker] });
    const page = await run(app, 'talk');
    expect(await app.get(HoldfastTesting).drain()).toMatchObject({ completed: 1 });
  });

  it('end at a reset', async () => {
    const { app, jobs } = await start();
    const page = await run(app, 'agent');
    await jobs.drain();
    await jobs.reset();
    await page.done;
    expect(page.last.end).toMatch(/^(cancelled|missing)$/);
  });
});
