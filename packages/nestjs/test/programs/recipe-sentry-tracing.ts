// Sends traces to Sentry, and enqueues a plain job and one whose headers name another trace.
import 'reflect-metadata';
import { getQueueToken, HoldfastModule, type Job, logStore, Process, Processor } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import * as Sentry from '@sentry/nestjs';

Sentry.init({
  dsn: 'http://key@127.0.0.1/1',
  transport: () => ({ send: async () => ({}), flush: async () => true }),
  defaultIntegrations: false,
  enableOpenTelemetrySetup: true,
  tracesSampleRate: 1,
});

@Processor('mail')
class Mail {
  @Process()
  send({ headers = {} }: Job) {
    return { traceId: Sentry.getActiveSpan()?.spanContext().traceId, headers: Object.keys(headers).sort() };
  }
}

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore({ directory: process.env.DIRECTORY! }), tracing: true }),
    HoldfastModule.registerQueue({ name: 'mail' }),
  ],
  providers: [Mail],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: false });
const mail = app.get(getQueueToken('mail'));
await Sentry.startSpan({ name: 'request' }, async (span) => {
  const headers = { 'sentry-trace': `${'a'.repeat(32)}-${'b'.repeat(16)}-1` };
  const jobs = [await mail.enqueue('send', null), await mail.enqueue('send', null, { headers })];
  const results = await Promise.all(jobs.map(({ id }) => mail.waitFor(id)));
  console.log(JSON.stringify({ request: span.spanContext().traceId, results }));
});
await app.close();
