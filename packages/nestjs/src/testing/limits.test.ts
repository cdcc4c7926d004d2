import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  getQueueToken,
  HoldfastMetrics,
  HoldfastModule,
  type Job,
  logStore,
  Process,
  Processor,
  type Queue,
  type QueueSettings,
  RateLimited,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from './index.js';

async function start(settings: QueueSettings, handler: (job: Job) => unknown = () => {}, inline = false) {
  @Processor('sync')
  class Sync {
    @Process('push')
    push(job: Job) {
      return handler(job);
    }
  }
  const app = await Test.createTestingModule({
    imports: [
      HoldfastModule.forRoot({ store: logStore({ directory: 'never-opened' }) }),
      HoldfastModule.registerQueue({ name: 'sync', ...settings }),
      HoldfastTestingModule.forRoot({ inline }),
    ],
    providers: [Sync],
  }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  const queue: Queue = app.get(getQueueToken('sync'));
  const add = (groups: string) => queue.enqueueMany([...groups].map((group) => ({ name: 'push', payload: 0, group })));
  return { app, queue, add, jobs: app.get(HoldfastTesting) };
}

describe('in virtual time', () => {
  it('drain runs what the rate allows, and advance the rest', async () => {
    const { add, jobs } = await start({ limits: { rate: { max: 2, perMs: 60_000 }, concurrency: 1 } });
    await add('aaaaa');
    jobs.expectEnqueued({ group: 'a' }, { times: 5 });
    expect(await jobs.drain()).toMatchObject({ completed: 2 });
    expect(await jobs.advance(59_999)).toMatchObject({ completed: 0 });
    expect(await jobs.advance(60_001)).toMatchObject({ completed: 3 });
  });

  it('an inline enqueue does not wait for a job that is held back', async () => {
    const { queue, add } = await start({ limits: { rate: { max: 1, perMs: 1000 } } }, undefined, true);
    await add('aa');
    expect(await queue.counts()).toMatchObject({ completed: 1, ready: 1 });
  });

  it('a hold and a pause end on time', async () => {
    const errors = [new RateLimited(5000)];
    const { app, queue, add, jobs } = await start({}, () => errors.length > 0 && Promise.reject(errors.pop()));
    const metrics = app.get(HoldfastMetrics);
    await metrics.text();
    await queue.pauseGroup('b', { forMs: 9000 });
    await add('ab');
    expect(await jobs.drain()).toMatchObject({ released: 1, completed: 0 });
    expect(await metrics.text()).toMatch(/^holdfast_job_attempts_total\{.*outcome="rateLimited".*\} 1$/m);
    expect(await jobs.advance(5000)).toMatchObject({ runs: [{ attempt: 1, outcome: 'completed' }] });
    expect(await jobs.advance(3999)).toMatchObject({ completed: 0 });
    expect(await jobs.advance(1)).toMatchObject({ completed: 1 });
  });

  it('drain runs a follower after the job that it follows', async () => {
    const dedupe = { key: 'k', onConflict: 'debounce' } as const;
    const { queue, jobs } = await start({}, ({ payload }) => payload === 1 && queue.enqueue('push', 2, { dedupe }));
    await queue.enqueue('push', 1, { dedupe });
    expect(await jobs.drain()).toMatchObject({ completed: 2 });
  });
});

it('reset keeps the declared limits, and forgets overrides, pauses and starts', async () => {
  const { queue, add, jobs } = await start({ limits: { rate: { max: 2, perMs: 60_000 } } });
  await add('aaa');
  await jobs.drain();
  await queue.setLimits({ rate: null });
  await queue.pauseGroup('a');
  await jobs.reset();
  await add('aaa');
  expect(await jobs.drain()).toMatchObject({ completed: 2 });
});
