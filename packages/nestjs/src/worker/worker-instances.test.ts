import 'reflect-metadata';
import { once } from 'node:events';
import { type Job, type JobContext, type Queue } from '@holdfast/core';
import { Inject, type Provider } from '@nestjs/common';
import { LazyModuleLoader } from '@nestjs/core';
import { describe, expect, it } from 'vitest';
import { EventLog } from '../../test/event-log.js';
import { startApp } from '../../test/start-app.js';
import { getQueueToken, HoldfastModule, HoldfastWorkers, OnJobEvent, Process, Processor } from '../index.js';

@Processor('reports', { concurrency: 2 })
class Reports {
  constructor(@Inject(EventLog) private readonly log: EventLog) {}

  @Process('build')
  async build({ payload }: Job<string>, { signal }: JobContext) {
    this.log.add(`began ${payload}`);
    await Promise.race([this.log.seen(`finish ${payload}`), once(signal, 'abort')]);
    signal.throwIfAborted();
  }

  @OnJobEvent('released')
  released() {
    this.log.add('released');
  }
}

/** Without a grace period, a worker that closes aborts its handlers at once. */
async function start(...providers: Provider[]) {
  const imports = [HoldfastModule.registerQueue({ name: 'reports' })];
  const { app, log } = await startApp({ imports, providers: [Reports, ...providers] }, { graceMs: 0 });
  const queue: Queue = app.get(getQueueToken('reports'));
  const run = async (name: string, payload = '') => queue.waitFor((await queue.enqueue(name, payload)).id);
  const begin = async (payload: string) => {
    const { id } = await queue.enqueue('build', payload);
    await log.seen(`began ${payload}`);
    return id;
  };
  const loadHandler = (name: string) => {
    @Processor('reports')
    class Late {
      @Process(name)
      run() {
        log.add(name);
      }
    }
    return app.get(LazyModuleLoader).load(() => ({ module: class LateModule {}, providers: [Late] }));
  };
  return { app, log, queue, run, begin, loadHandler };
}

describe('a job that is running when a lazy module adds a handler to its queue', () => {
  it('runs once, and does not delay the new handler', async () => {
    const { log, queue, run, begin, loadHandler } = await start();
    const id = await begin('a');
    await loadHandler('late');
    await run('late');
    log.add('finish a');
    await queue.waitFor(id);
    expect(log.entries).toEqual(['began a', 'late', 'finish a']);
  });

  it('counts toward the concurrency, also after further loads', async () => {
    const { app, log, queue, begin, loadHandler } = await start();
    await begin('a');
    await loadHandler('late');
    await begin('b');
    await loadHandler('later');
    const { id } = await queue.enqueue('later', null);
    await expect(queue.waitFor(id, { signal: AbortSignal.timeout(50) })).rejects.toThrow();
    expect(app.get(HoldfastWorkers).list()).toMatchObject([{ running: 2 }]);
    log.add('finish a');
    await queue.waitFor(id);
    expect(log.entries).toEqual(['began a', 'began b', 'finish a', 'later']);
  });

  it('is released by a shutdown after the grace period', async () => {
    const { app, log, begin, loadHandler } = await start();
    await begin('a');
    await loadHandler('late');
    await begin('b');
    await app.close();
    expect(log.entries).toEqual(['began a', 'began b', 'released', 'released']);
  });
});

it('a job that was started for a bootstrap hook keeps running when the boot ends', async () => {
  let result: Promise<unknown> | undefined;
  const useFactory = (queue: Queue, log: EventLog) => ({
    async onApplicationBootstrap() {
      result = queue.waitFor((await queue.enqueue('build', 'a')).id);
      await log.seen('began a');
    },
  });
  const { log, begin } = await start({ provide: 'hook', inject: [getQueueToken('reports'), EventLog], useFactory });
  await begin('b');
  log.add('finish a');
  await result;
  expect(log.entries).toEqual(['began a', 'began b', 'finish a']);
});
