import 'reflect-metadata';
import type { JobStore } from '@holdfast/contract';
import { getQueueToken, HoldfastModule, type Job, Process, Processor, Queue } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { describe, expect, it, type TestContext } from 'vitest';
import { HoldfastGatewayModule } from '../../src/index.js';
import { openStore, serve } from '../harness.js';
import { awsEnvironment, CREDENTIALS, skipWithout, start } from './programs.js';

const JOBS = 100;
const NUMBERS = Array.from({ length: JOBS }, (_, number) => number);
const SIGNED = { port: 0, credentials: CREDENTIALS };
const WAIT = { timeout: 90_000, interval: 100 };

// A client sees only the protocol, which the tests in sqs/ and beanstalk/ check on every store.
describe('clients in other languages', { timeout: 120_000 }, () => {
  it('a Nest application exchanges jobs with boto3 and beaneater', async (context) => {
    skipWithout(context, 'boto3');
    skipWithout(context, 'beaneater');
    const { images, resized, endpoint, beanstalk } = await startApplication(context, await openStore(context));
    const { id } = await images.enqueue('resize', { width: 200 });

    const python = start(context, 'boto3', [], await awsEnvironment(context, endpoint));
    expect(await python.output).toEqual([{ id, name: 'resize', body: '{"width":200}' }]);
    expect(await images.job(id)).toMatchObject({ state: 'completed' });
    await expect.poll(() => resized, WAIT).toEqual([{ width: 300, file: 'café.png' }]);

    expect(await start(context, 'beaneater', [beanstalk]).output).toEqual(['INSERTED']);
    await expect.poll(() => resized.slice(1), WAIT).toEqual([{ width: 400, file: 'café.png' }]);
  });

  it('Celery runs each of its tasks once', async (context) => {
    skipWithout(context, 'Celery');
    const store = await openStore(context);
    const { endpoint, errors } = await serve(context, { store }, { sqs: SIGNED, queues: { celery: {} } });
    const queue = new Queue('celery', { store });

    const celery = start(context, 'Celery', [String(JOBS)], await awsEnvironment(context, endpoint));
    const completed = expect.poll(() => queue.counts(), WAIT).toMatchObject({ completed: JOBS });
    const [numbers] = await Promise.all([celery.output, completed.then(celery.stop)]);

    expect(numbers.sort((a, b) => a - b)).toEqual(NUMBERS);
    expect(errors).toEqual([]);
  });

  it('Laravel runs its jobs, and retries the one that fails', async (context) => {
    skipWithout(context, 'Laravel');
    const store = await openStore(context);
    const { beanstalkPort, errors } = await serve(context, { store }, { queues: { laravel: {} } });

    const [size, error, ...runs] = await start(context, 'Laravel', [String(beanstalkPort), String(JOBS)]).output;

    expect([size, error]).toEqual([{ size: JOBS }, { error: 'Try again' }]);
    runs.sort((a, b) => a.number - b.number);
    expect(runs).toEqual(NUMBERS.map((number) => ({ number, attempt: number === 0 ? 2 : 1 })));
    await expect.poll(() => new Queue('laravel', { store }).counts(), WAIT).toMatchObject({ completed: JOBS });
    expect(errors).toEqual([]);
  });
});

async function startApplication(context: TestContext, store: JobStore) {
  const resized: unknown[] = [];
  const processors = ['thumbnails', 'avatars'].map((queue) => {
    @Processor(queue)
    class Resizer {
      @Process('resize')
      resize({ payload }: Job) {
        resized.push(payload);
      }
    }
    return Resizer;
  });
  const queues = { images: {}, thumbnails: {}, avatars: { envelope: true } };

  @Module({
    imports: [
      HoldfastModule.forRoot({ store: { open: async () => store } }),
      ...Object.keys(queues).map((name) => HoldfastModule.registerQueue({ name })),
      HoldfastGatewayModule.forRoot({ sqs: SIGNED, beanstalk: { port: 0 }, queues }),
    ],
    providers: processors,
  })
  class AppModule {}

  const lines: string[] = [];
  const logger = { log: (line: string) => lines.push(line), warn: console.warn, error: console.error };
  const app = await NestFactory.createApplicationContext(AppModule, { logger, abortOnError: false });
  context.onTestFinished(() => app.close());
  const [, endpoint = '', beanstalk = ''] = /^Serving .*(http:\S+\d).* (\S+:\d+)/m.exec(lines.join('\n'))!;
  return { images: app.get<Queue>(getQueueToken('images')), resized, endpoint, beanstalk };
}
