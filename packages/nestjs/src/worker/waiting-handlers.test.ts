import 'reflect-metadata';
import { followFakeTimers } from '@holdfast/contract/internal';
import { type CallHandler, type ExecutionContext, Logger, UseInterceptors } from '@nestjs/common';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { getQueueToken, HoldfastModule, InjectQueue, Process, Processor, type Queue } from '../index.js';

@Processor('reports', { concurrency: 1 })
@UseInterceptors({ intercept: (_: ExecutionContext, next: CallHandler) => next.handle() })
class Reports {
  constructor(@InjectQueue('reports') private readonly queue: Queue) {}

  @Process('report')
  async report() {
    return this.queue.waitFor((await this.queue.enqueue('page', null)).id);
  }

  @Process('page')
  page() {}
}

it('a handler behind an interceptor gets a spare slot for the job that it waits for', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'hrtime', 'Date'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  onTestFinished(followFakeTimers());
  const warn = vi.spyOn(Logger.prototype, 'warn');
  onTestFinished(() => warn.mockRestore());
  const imports = [HoldfastModule.registerQueue({ name: 'reports' })];
  const { app } = await startApp({ imports, providers: [Reports] }, { graceMs: 0 });
  const queue = app.get<Queue>(getQueueToken('reports'));
  await queue.enqueue('report', null);
  await vi.advanceTimersByTimeAsync(5000);
  expect(await queue.counts()).toMatchObject({ completed: 2 });
  expect(warn).not.toHaveBeenCalled();
});
