import { CancelJob, RateLimited, RetryAfter, Snooze, UnrecoverableError } from '@holdfast/contract';
import { type ArgumentsHost, type ExceptionFilter, InternalServerErrorException } from '@nestjs/common';
import { APP_FILTER } from '@nestjs/core';
import { describe, expect, it, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { getQueueToken, getStoreToken } from '../holdfast.tokens.js';

const HOUR_MS = 3_600_000;

/** The job after one attempt that throws `thrown` under a global filter. */
async function jobAfter(thrown: Error, filter: ExceptionFilter['catch']) {
  let hasRun = false;
  @Processor('mail')
  class Mailer {
    @Process()
    send() {
      hasRun = true;
      throw thrown;
    }
  }
  const imports = [HoldfastModule.registerQueue({ name: 'mail' })];
  const providers = [Mailer, { provide: APP_FILTER, useValue: { catch: filter } }];
  const { app } = await startApp({ imports, providers }, { globalEnhancers: true });
  const { id } = await app.get(getQueueToken('mail')).enqueue('send', null);
  return vi.waitFor(async () => {
    expect(hasRun).toBe(true);
    const job = await app.get(getStoreToken()).job(id);
    expect(job?.state).not.toBe('leased');
    return job;
  }, 20_000);
}

const forRequests = (_: unknown, host: ArgumentsHost) => host.switchToHttp().getResponse().status(500);

describe('a control error thrown by a handler', () => {
  it.each([
    ['Snooze', new Snooze(HOUR_MS), { state: 'scheduled', attempts: 0 }],
    ['RateLimited', new RateLimited(HOUR_MS), { state: 'ready', attempts: 0 }],
    ['RetryAfter', new RetryAfter(HOUR_MS), { state: 'scheduled', lastError: { class: 'RetryAfter' } }],
    ['CancelJob', new CancelJob('not wanted'), { state: 'cancelled' }],
    ['UnrecoverableError', new UnrecoverableError('no such street'), { state: 'dead', attempts: 1 }],
  ])('takes effect despite a filter written for HTTP: %s', async (_, thrown, expected) => {
    expect(await jobAfter(thrown, forRequests)).toMatchObject(expected);
  });

  it('takes effect despite a filter that converts everything to an HTTP error', async () => {
    const job = await jobAfter(new Snooze(HOUR_MS), () => Promise.reject(new InternalServerErrorException()));
    expect(job).toMatchObject({ state: 'scheduled', attempts: 0 });
  });

  it('is overridden by a control error from the filter', async () => {
    const job = await jobAfter(new Snooze(HOUR_MS), () => Promise.reject(new UnrecoverableError('too late')));
    expect(job).toMatchObject({ state: 'dead' });
  });
});
