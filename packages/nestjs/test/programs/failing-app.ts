import 'reflect-metadata';
import { setTimeout } from 'node:timers/promises';
import {
  getQueueToken,
  HoldfastModule,
  type Job,
  logStore,
  Process,
  Processor,
  type Queue,
  Scheduled,
} from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';

const { QUEUE_DIRECTORY = '', POSTGRES_OPTIONS, POSTGRES_PACKAGE = '', IS_FIRST } = process.env;
const store = POSTGRES_OPTIONS
  ? (await import(POSTGRES_PACKAGE)).postgresStore(JSON.parse(POSTGRES_OPTIONS))
  : logStore({ directory: QUEUE_DIRECTORY });

// A worker that cannot read and mark a job's history within a sixth of the lease gives the job another chance.
@Processor('shop', { leaseMs: 1500 })
class Shop {
  @Process('often')
  @Scheduled({ everyMs: 1000 })
  often(): void {}

  @Process('nightly')
  @Scheduled({ cron: '0 3 * * *' })
  nightly(): void {}

  @Process('code')
  code(): void {
    throw new Error('Status 503');
  }

  @Process('entry')
  entry({ payload }: Job<string>): void {
    if (payload === 'bad') throw new Error('The amount is negative');
  }

  @Process('render')
  async render({ payload }: Job<string>): Promise<void> {
    await setTimeout(payload === 'poison' ? 50 : 300);
    if (payload === 'poison') process.kill(process.pid, 'SIGKILL');
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({
      store,
      defaults: { backoff: { kind: 'fixed', baseMs: 300, jitter: 'none' } },
      workers: !IS_FIRST,
    }),
    HoldfastModule.registerQueue({ name: 'shop', groups: { ordered: true, onDead: 'continue' } }),
  ],
  providers: [Shop],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error'] });
const queue = app.get<Queue>(getQueueToken('shop'));

/** The state of each job that no schedule has enqueued, by its payload. */
async function states(): Promise<Record<string, string>> {
  const keys = ['poison', 'innocent', 'code', 'bad', 'next'];
  const jobs = await Promise.all(keys.map((key) => queue.jobByKey(key)));
  return Object.fromEntries(jobs.map((job) => [job?.payload, job?.state]));
}

if (IS_FIRST) {
  const keyed = (key: string) => ({ payload: key, dedupe: { key, until: 'deleted' } }) as const;
  await queue.enqueueMany([
    { name: 'render', ...keyed('poison') },
    { name: 'render', ...keyed('innocent') },
    { name: 'code', ...keyed('code'), expiresInMs: 5000 },
    { name: 'entry', ...keyed('bad'), group: 'account', retryForMs: 2000 },
    { name: 'entry', ...keyed('next'), group: 'account' },
  ]);
} else {
  while (Object.values(await states()).some((state) => ['scheduled', 'ready', 'leased'].includes(state)))
    await setTimeout(50);
  console.log(JSON.stringify(await states()));
}
await app.close();
