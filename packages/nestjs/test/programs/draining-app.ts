import 'reflect-metadata';
import {
  HoldfastModule,
  HoldfastWorkers,
  InjectQueue,
  type Job,
  type JobContext,
  logStore,
  Process,
  Processor,
  Queue,
} from '@holdfast/nestjs';
import { Injectable, Module, type OnApplicationBootstrap } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';

@Processor('work', { leaseMs: 300 })
class Worker {
  constructor(
    @InjectQueue('work') private readonly work: Queue,
    private readonly workers: HoldfastWorkers,
  ) {}

  /** Keeps running for three lease durations after the signal, then enqueues follow-up jobs. */
  @Process('long')
  async long() {
    console.log('long began');
    while (this.workers.list()[0]?.state !== 'closed') await new Promise((resolve) => setTimeout(resolve, 10));
    await new Promise((resolve) => setTimeout(resolve, 900));
    for (let index = 0; index < 100; index++) await this.work.enqueue('later', index, { delayMs: 3_600_000 });
    return 'whole';
  }

  @Process('unresponsive')
  unresponsive() {
    console.log('unresponsive began');
    return new Promise(() => {});
  }

  /** Fails with an unrelated error when it is aborted, so the attempt counts. */
  @Process('failing')
  async failing(_: Job, { signal }: JobContext) {
    console.log('failing began');
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    throw new RangeError('failed at the very end');
  }
}

@Injectable()
class Producer implements OnApplicationBootstrap {
  constructor(@InjectQueue('work') private readonly work: Queue) {}

  async onApplicationBootstrap() {
    for (const name of (process.env.JOBS ?? '').split(',').filter(Boolean)) await this.work.enqueue(name, null);
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({
      store: logStore({ directory: process.env.QUEUE_DIRECTORY ?? '' }),
      graceMs: Number(process.env.GRACE_MS ?? 10_000),
    }),
    HoldfastModule.registerQueue({ name: 'work' }),
  ],
  providers: [Worker, Producer],
})
class AppModule {}

const app =
  process.env.PLATFORM === 'fastify'
    ? await NestFactory.create(AppModule, new FastifyAdapter())
    : await NestFactory.create(AppModule);
if (process.env.HOOKS !== 'off') app.enableShutdownHooks(['SIGTERM']);
await app.listen(0, '127.0.0.1');
// After SIGTERM, Nest exits the process itself. After this signal, it only exits if no handle is left open.
process.once('SIGUSR2', () => void app.close());
console.log(`up at ${await app.getUrl()}`);
