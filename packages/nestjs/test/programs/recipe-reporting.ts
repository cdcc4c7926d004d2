// Runs docs/recipes/sentry-and-pino.md with failures in two overlapping jobs, in an uncaught step and in a request.
import 'reflect-metadata';
import { setTimeout as sleep } from 'node:timers/promises';
import { getQueueToken, HoldfastModule, type Job, Process, Processor, type StepContext } from '@holdfast/nestjs';
import { Controller, Get, Logger, Module } from '@nestjs/common';
import { APP_FILTER, NestFactory } from '@nestjs/core';
import * as Sentry from '@sentry/nestjs';
import { SentryGlobalFilter } from '@sentry/nestjs/setup';
import { Logger as PinoLogger } from 'nestjs-pino';

const reports: string[] = [];
Sentry.init({
  dsn: 'http://key@127.0.0.1/1',
  transport: () => ({ send: async () => ({}), flush: async () => true }),
  beforeSend({ level, exception, user, tags }) {
    reports.push([level, exception?.values?.at(-1)?.value, user?.id ?? 'no user', tags?.step ?? 'no step'].join(', '));
    return null;
  },
});
process.chdir(process.env.DIRECTORY!);
const { ReportingModule } = await import('./reporting/reporting.module.js');

@Processor('orders', { retryOnError: false })
class Orders {
  @Process('ship')
  ship(_: Job, { step }: StepContext) {
    return step.run('ship', () => Promise.reject(new Error('Cannot ship')));
  }

  @Process()
  async handle({ name }: Job, { step }: StepContext) {
    Sentry.setUser({ id: name });
    await step.sleep('wait', 10);
    await sleep(50);
    new Logger().log(`Charging ${name}`);
    await step.run('charge', () => Promise.reject(new Error(`Cannot charge ${name}`))).catch(() => {});
    throw new Error(`Cannot serve ${name}`);
  }
}

@Controller()
class Pages {
  @Get()
  home() {
    throw new Error('No page');
  }
}

@Module({
  imports: [ReportingModule, HoldfastModule.registerQueue({ name: 'orders' })],
  controllers: [Pages],
  providers: [Orders, { provide: APP_FILTER, useClass: SentryGlobalFilter }],
})
class AppModule {}

const app = await NestFactory.create(AppModule, { bufferLogs: true });
app.useLogger(app.get(PinoLogger));
await app.listen(0, '127.0.0.1');
const orders = app.get(getQueueToken('orders'));
const ids = await Promise.all(['ada', 'bob'].map(async (name) => (await orders.enqueue(name, null)).id));
await Promise.allSettled(ids.map((id) => orders.waitFor(id)));
await orders.waitFor((await orders.enqueue('ship', null)).id).catch(() => {});
await fetch(await app.getUrl());
await app.close();
console.log(JSON.stringify({ ids, reports: reports.sort() }));
