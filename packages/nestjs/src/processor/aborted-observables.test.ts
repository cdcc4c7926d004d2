import 'reflect-metadata';
import { Scope, UseInterceptors } from '@nestjs/common';
import { catchError, defer, finalize, firstValueFrom, of, retry, Subject } from 'rxjs';
import { describe, expect, it, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { getQueueToken, HoldfastModule, OnJobEvent, Process, Processor } from '../index.js';

const piped = (...operators) => ({ intercept: (_, next) => next.handle().pipe(...operators) });
const recovering = piped(catchError(() => of('recovered')));

/** Starts jobs that fill the worker and subscribe to `source`. */
async function start({ processor = {}, chunk = undefined, interceptors = [], through = (source) => source } = {}) {
  const source = new Subject();
  const subscribe = vi.spyOn(source, 'subscribe');
  const events = [];
  const handler = vi.fn((context) => through(source, context));
  @Processor('polls', { concurrency: 1, ...processor })
  class Poller {
    @Process('poll', chunk && { chunk })
    poll(_, context) {
      return handler(context);
    }

    @Process('next')
    next() {}

    @OnJobEvent('released')
    onReleased() {
      events.push('released');
    }
  }
  if (interceptors.length > 0) UseInterceptors(...interceptors)(Poller);
  const imports = [HoldfastModule.registerQueue({ name: 'polls', defaults: { maxAttempts: 1 } })];
  const { app } = await startApp({ imports, providers: [Poller] }, { graceMs: 0 });
  const queue = app.get(getQueueToken('polls'));
  const ids = (await queue.enqueueMany(Array(chunk?.size ?? 1).fill({ name: 'poll', payload: 1 }))).map(({ id }) => id);
  await vi.waitUntil(() => subscribe.mock.calls.length > 0);
  const reaches = (id, state) => expect.poll(async () => (await queue.job(id)).state).toBe(state);
  const runNext = async () => reaches((await queue.enqueue('next', null)).id, 'completed');
  return { app, queue, ids, source, handler, events, reaches, runNext };
}

describe('the Observable of a cancelled job', () => {
  it.each([
    ['a plain handler', {}],
    ['a request-scoped handler', { processor: { scope: Scope.REQUEST } }],
    ['a chunk', { chunk: { size: 2 } }],
    ['a step', { processor: { steps: true }, through: (source, { step }) => step.run('poll', () => source) }],
    ['an interceptor that recovers', { interceptors: [recovering] }],
    ['an interceptor that retries without limit', { interceptors: [piped(retry())] }],
    ['a chunk under such an interceptor', { chunk: { size: 2 }, interceptors: [piped(retry({ delay: 1 }))] }],
  ])('is unsubscribed and frees its slot, with %s', async (_, options) => {
    const { queue, ids, source, handler, runNext } = await start(options);
    await queue.cancel(ids);
    await runNext();
    expect([source.observed, handler.mock.calls.length]).toEqual([false, 1]);
  });

  it('fails through a few retries, so that an outer interceptor can roll back', async () => {
    const [rollBack, release] = [vi.fn(() => of(0)), vi.fn()];
    const { queue, ids } = await start({ interceptors: [piped(retry(3), catchError(rollBack), finalize(release))] });
    await queue.cancel(ids);
    await vi.waitFor(() => expect(release).toHaveBeenCalled());
    expect(rollBack.mock.calls[0][0]).toMatchObject({ reason: 'cancelled' });
  });

  it('continues for the other jobs of its chunk', async () => {
    const { queue, ids, source, handler, reaches } = await start({ chunk: { size: 2 } });
    await queue.cancel([ids[0]]);
    await vi.waitUntil(() => handler.mock.calls[0][0].of({ id: ids[0] }).signal.aborted);
    source.complete();
    await reaches(ids[1], 'completed');
  });
});

describe('an interceptor cannot complete a job whose Observable is unsubscribed', () => {
  it('after a timeout', async () => {
    const { queue, ids, source, reaches } = await start({ processor: { timeoutMs: 200 }, interceptors: [recovering] });
    await reaches(ids[0], 'dead');
    const [{ error, lines }] = (await queue.job(ids[0])).attemptLog;
    expect([source.observed, error.class, lines]).toEqual([false, 'JobTimeoutError', undefined]);
  });

  it('at shutdown', async () => {
    const { app, source, events } = await start({ interceptors: [recovering] });
    await app.close();
    expect([source.observed, events]).toEqual([false, ['released']]);
  });
});

it('an Observable that a handler returns after its attempt has ended is not subscribed to', async () => {
  const effect = vi.fn(() => of(1));
  const through = (source) => firstValueFrom(source).then(() => defer(effect));
  const { ids, source, reaches, runNext } = await start({ processor: { timeoutMs: 50 }, through });
  await reaches(ids[0], 'dead');
  source.next(0);
  await runNext();
  expect(effect).not.toHaveBeenCalled();
});
