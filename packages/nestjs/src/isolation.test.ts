import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { type Job, type WorkerEvents } from '@holdfast/core';
import {
  type CallHandler,
  type ExecutionContext,
  Injectable,
  ParseIntPipe,
  Scope,
  UseFilters,
  UseGuards,
  UseInterceptors,
  UsePipes,
} from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { map } from 'rxjs';
import { describe, expect, it } from 'vitest';
import { EventLog } from '../test/event-log.js';
import { startApp } from '../test/start-app.js';
import { InjectJob } from './decorators/inject.decorators.js';
import { OnJobEvent } from './decorators/on-job-event.decorator.js';
import { Process } from './decorators/process.decorator.js';
import { Processor } from './decorators/processor.decorator.js';
import { HoldfastModule } from './holdfast.module.js';
import { getQueueToken } from './holdfast.tokens.js';
import { jobArguments } from './processor/job-arguments.js';
import { HoldfastWorkers } from './worker/holdfast-workers.js';

const FILE = new URL('../../core/test/isolation/handlers/all.mjs', import.meta.url);

const registerMail = () => HoldfastModule.registerQueue({ name: 'mail', defaults: { maxAttempts: 1 } });

it.each(['thread', 'process'] as const)(
  'handlers in a file run in a %s, with the hooks of their processor',
  {
    timeout: 60_000,
  },
  async (isolation) => {
    @Processor('mail', { isolation, file: FILE, concurrency: 1 })
    class Mailer {
      constructor(private readonly log: EventLog) {}

      @OnJobEvent('completed')
      onCompleted({ job }: WorkerEvents['completed']) {
        this.log.add(`completed ${job.name}`);
      }

      @OnJobEvent('dead')
      onDead({ job, error }: WorkerEvents['dead']) {
        this.log.add(`dead ${job.name}: ${error}`);
      }
    }
    const { app, log } = await startApp({ imports: [registerMail()], providers: [Mailer] });
    const mail = app.get(getQueueToken('mail'));
    const { id } = await mail.enqueue('double', 21);
    expect(await mail.waitFor(id)).toBe(42);
    await log.seen('completed double');
    await mail.enqueue('exit', 3);
    await mail.enqueue('double', 1);
    await expect.poll(() => log.entries, { timeout: 30_000 }).toHaveLength(3);
    expect(log.entries[1]).toMatch(/^dead exit: IsolateEndedError: .*exited with code 3/);
    expect(log.entries[2]).toBe('completed double');
    expect(app.get(HoldfastWorkers).list()).toMatchObject([{ names: 'all', runaways: [] }]);
  },
);

it('does not report that a file with an empty list of names handles all of them', async () => {
  @Processor('mail', { isolation: 'thread', file: FILE, names: [] })
  class Mailer {
    @Process('here')
    here() {}
  }
  const { app } = await startApp({ imports: [registerMail()], providers: [Mailer] });
  expect(app.get(HoldfastWorkers).list()).toMatchObject([{ names: ['here'] }]);
});

it('a file handles some names while methods handle others', { timeout: 60_000 }, async () => {
  @Processor('mail', { isolation: 'thread', file: FILE, names: ['double'] })
  class Mailer {
    @Process('here')
    here() {
      return 'here';
    }
  }
  const { app } = await startApp({ imports: [registerMail()], providers: [Mailer] });
  const mail = app.get(getQueueToken('mail'));
  const jobs = await mail.enqueueMany([
    { name: 'double', payload: 4 },
    { name: 'here', payload: null },
  ]);
  expect(await Promise.all(jobs.map(({ id }) => mail.waitFor(id)))).toEqual([8, 'here']);
  expect(app.get(HoldfastWorkers).list()).toMatchObject([{ names: ['here', 'double'] }]);
});

describe('handlers in a file', () => {
  const inThread = { isolation: 'thread', file: FILE } as const;

  @Injectable()
  class NoThirteen {
    canActivate(context: ExecutionContext) {
      return jobArguments(context)?.job.payload !== 13;
    }
  }

  async function start(...[metadata, options]: Parameters<typeof startApp>) {
    const { app, log } = await startApp({ ...metadata, imports: [registerMail()] }, options);
    const mail = app.get(getQueueToken('mail'));
    return { log, double: async (payload: number) => mail.waitFor((await mail.enqueue('double', payload)).id) };
  }

  it("run inside `around` and the job's scope, which the hooks share", async () => {
    const storage = new AsyncLocalStorage<unknown>();
    @Processor('mail', { ...inThread, scope: Scope.REQUEST })
    class Mailer {
      constructor(
        @InjectJob() private readonly job: Job,
        private readonly log: EventLog,
      ) {}

      @OnJobEvent('completed')
      onCompleted() {
        this.log.add(`${this.job.payload} within ${storage.getStore()}`);
      }
    }
    const { log, double } = await start(
      { providers: [Mailer] },
      { around: (job, _context, work) => storage.run(job.payload, work) },
    );
    expect(await double(4)).toBe(8);
    await expect.poll(() => log.entries).toEqual(['4 within 4']);
  });

  it('get the guards, interceptors and filters of their processor', async () => {
    @Processor('mail')
    class Listening {
      @OnJobEvent('dead')
      onDead() {}
    }
    @Processor('mail', inThread)
    @UseGuards(NoThirteen)
    @UseInterceptors({ intercept: (_: unknown, next: CallHandler) => next.handle().pipe(map((result) => [result])) })
    @UseFilters({ catch: (error: Error) => error.name })
    class Mailer {}
    const { double } = await start({ providers: [Listening, Mailer] });
    expect([await double(4), await double(13)]).toEqual([[8], 'ForbiddenException']);
  });

  it('get global enhancers with globalEnhancers: true', async () => {
    @Processor('mail', inThread)
    class Mailer {}
    const providers = [Mailer, { provide: APP_GUARD, useClass: NoThirteen }];
    const { double } = await start({ providers }, { globalEnhancers: true });
    await expect(double(13)).rejects.toThrow('ForbiddenException');
  });

  it('do not start if the attempt times out inside `around`', async () => {
    @Processor('mail', { ...inThread, timeoutMs: 1 })
    class Mailer {}
    const { double } = await start(
      { providers: [Mailer] },
      { around: (_job, { signal }, work) => once(signal, 'abort').then(work) },
    );
    await expect(double(4)).rejects.toThrow('JobTimeoutError');
  });

  it('fail the boot if their processor has pipes', async () => {
    @Processor('mail', inThread)
    @UsePipes(ParseIntPipe)
    class Mailer {}
    await expect(start({ providers: [Mailer] })).rejects.toThrow(/Mailer .*pipes.*schemas/);
  });

  it('fail the boot if two processors name the file', async () => {
    @Processor('mail', inThread)
    class Mailer {}
    @Processor('mail', inThread)
    @UseGuards(NoThirteen)
    class Guarded {}
    await expect(start({ providers: [Mailer, Guarded] })).rejects.toThrow(/file of Mailer and the file of Guarded/);
  });
});
