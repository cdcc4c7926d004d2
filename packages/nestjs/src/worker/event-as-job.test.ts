import 'reflect-metadata';
import { deepStrictEqual } from 'node:assert';
import { Logger, type Type } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { storeIn } from '../../test/start-app.js';
import { CurrentJob, getQueueToken, HoldfastModule, OnJobEvent, Payload, Process, Processor } from '../index.js';

/** Completes two jobs, and returns the warnings that were logged. */
async function warningsOf(processor: Type): Promise<unknown[]> {
  const warn = vi.spyOn(Logger.prototype, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const imports = [HoldfastModule.forRoot({ store: storeIn() }), HoldfastModule.registerQueue({ name: 'mail' })];
  const app = await (await Test.createTestingModule({ imports, providers: [processor] }).compile()).init();
  try {
    const queue = app.get(getQueueToken('mail'));
    for (const data of [1, 2]) await queue.waitFor((await queue.enqueue('send', { data })).id);
  } finally {
    await app.close();
  }
  return warn.mock.calls.map(([line]) => line);
}

it('a hook that takes its event for a job gets one warning', async () => {
  @Processor('mail')
  class Ported {
    @Process()
    send() {}

    @OnJobEvent('completed')
    async completed(order) {
      await Promise.resolve();
      return [order.data, order.id];
    }
  }
  expect(await warningsOf(Ported)).toEqual([expect.stringMatching(/@OnJobEvent\('completed'\).*"mail" reads data/)]);
});

it('a handler with decorated parameters is warned only if it reads data from its job', async () => {
  @Processor('mail')
  class Ported {
    @Process()
    send(@Payload() _payload, @CurrentJob() current) {
      return current.data;
    }
  }
  expect(await warningsOf(Ported)).toEqual([expect.stringContaining('job.payload instead of job.data')]);
});

it('an event stays plain data, and the names of parameters cause no warning', async () => {
  const events = [];
  @Processor('mail')
  class Healthy {
    @Process()
    send(@Payload() job) {
      return job.data;
    }

    @OnJobEvent('completed')
    completed(job) {
      events.push(job);
    }
  }
  expect(await warningsOf(Healthy)).toEqual([]);
  const [event] = events;
  deepStrictEqual(event, { ...event });
  expect([event.result, 'id' in event, structuredClone(event).job.name]).toEqual([1, false, 'send']);
});
