import 'reflect-metadata';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { signalOf, systemClock, UNSUBSCRIBED_MS } from '@holdfast/core/internal';
import { Scope, UseFilters, UseInterceptors } from '@nestjs/common';
import {
  catchError,
  concat,
  count,
  defer,
  finalize,
  firstValueFrom,
  from,
  fromEvent,
  ignoreElements,
  merge,
  of,
  retry,
  Subject,
  takeUntil,
  tap,
  timer,
} from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startApp } from '../../test/start-app.js';
import { temporaryDirectory } from '../../test/temporary-directory.js';
import { getQueueToken, HoldfastModule, HoldfastWorkers, OnJobEvent, Process, Processor } from '../index.js';

const piped = (...operators) => ({ intercept: (_, next) => next.handle().pipe(...operators) });
const recovering = piped(catchError(() => of('recovered')));

/** Takes over the timers that delay the error of an unsubscribed Observable. Returns a function that fires them. */
function holdDelays(): () => Promise<void> {
  const held = [];
  const setTimer = systemClock.setTimer.bind(systemClock);
  const spy = vi.spyOn(systemClock, 'setTimer').mockImplementation((ms, call, unref) => {
    if (ms !== UNSUBSCRIBED_MS) return setTimer(ms, call, unref);
    held.push(call);
    return setTimer(0, () => {});
  });
  const fire = () => {
    for (const call of held.splice(0)) call();
  };
  onTestFinished(() => spy.mockRestore());
  return () => vi.waitUntil(() => held.length > 0).then(fire);
}

/** Starts jobs that fill the worker and subscribe to `source`. */
async function start({
  processor = {},
  chunk = undefined,
  interceptors = [],
  filters = [],
  through = (source) => source,
} = {}) {
  const passDelay = holdDelays();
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
  if (filters.length > 0) UseFilters(...filters)(Poller);
  const imports = [HoldfastModule.registerQueue({ name: 'polls', defaults: { maxAttempts: 1 } })];
  const { app } = await startApp({ imports, providers: [Poller] }, { graceMs: 0 });
  const queue = app.get(getQueueToken('polls'));
  const ids = (await queue.enqueueMany(Array(chunk?.size ?? 1).fill({ name: 'poll', payload: 1 }))).map(({ id }) => id);
  await vi.waitUntil(() => subscribe.mock.calls.length > 0);
  const reaches = (id, state) => expect.poll(async () => (await queue.job(id)).state).toBe(state);
  const runNext = async () => reaches((await queue.enqueue('next', null)).id, 'completed');
  return { app, queue, ids, source, handler, events, reaches, runNext, passDelay };
}

describe('the Observable of a cancelled job', () => {
  it.each([
    ['a plain handler', {}],
    ['a request-scoped handler', { processor: { scope: Scope.REQUEST } }],
    ['a chunk', { chunk: { size: 2 } }],
    ['a step', { through: (source, { step }) => step.run('poll', () => source) }],
    ['an interceptor that recovers', { interceptors: [recovering] }],
    ['an interceptor that retries without limit', { interceptors: [piped(retry())] }],
    ['a chunk under such an interceptor', { chunk: { size: 2 }, interceptors: [piped(retry({ delay: 1 }))] }],
  ])('is unsubscribed at once and frees its slot later, with %s', async (_, options) => {
    const { app, queue, ids, source, handler, runNext, passDelay } = await start(options);
    await queue.cancel(ids);
    await vi.waitUntil(() => !source.observed);
    expect(app.get(HoldfastWorkers).list()).toMatchObject([{ running: 1 }]);
    await passDelay();
    await runNext();
    expect([source.observed, handler.mock.calls.length]).toEqual([false, 1]);
  });

  it('fails through a few retries, so that an outer interceptor can roll back', async () => {
    const [rollBack, release] = [vi.fn(() => of(0)), vi.fn()];
    const interceptors = [piped(retry(3), catchError(rollBack), finalize(release))];
    const { queue, ids, passDelay } = await start({ interceptors });
    await queue.cancel(ids);
    await passDelay();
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

it.each([
  ['a cancellation', {}, (work) => work],
  ['a cancellation in a step', {}, (work, { step }) => step.run('transfer', () => work)],
  ['a timeout', { timeoutMs: 50 }, (work) => work],
])('a promise inside an Observable can finish before the rollback that follows %s', async (_, processor, wrap) => {
  const statements = [];
  const debited = Promise.withResolvers();
  const transfer = defer(async () => {
    statements.push('debit');
    await debited.promise;
    statements.push('credit');
  });
  const through = (source, context) => wrap(merge(source, transfer), context);
  const interceptors = [piped(tap({ error: () => statements.push('rollback') }))];
  const { queue, ids, source, passDelay } = await start({ processor, through, interceptors });
  if (processor.timeoutMs === undefined) await queue.cancel(ids);
  await vi.waitUntil(() => !source.observed);
  debited.resolve();
  await passDelay();
  await expect.poll(() => statements).toEqual(['debit', 'credit', 'rollback']);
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

describe('with discardAbortedResults', () => {
  const processor = { discardAbortedResults: true };
  const untilAborted = (source, { signal }) => source.pipe(takeUntil(fromEvent(signal, 'abort')));
  const counted = (source, context) => untilAborted(source, context).pipe(count());

  function observed() {
    const seen = [];
    const observer = {
      next: (value) => seen.push(value),
      complete: () => seen.push('commit'),
      error: ({ reason }) => seen.push(reason),
    };
    return { seen, interceptors: [piped(tap(observer))] };
  }

  it.each([
    ['an Observable', { through: counted }],
    ['a promise of an Observable', { through: async (source, context) => counted(source, context) }],
    ['an Observable without values', { through: untilAborted }],
    ['a request-scoped handler', { through: counted, processor: { ...processor, scope: Scope.REQUEST } }],
    ['a handler whose filter recovers', { through: counted, filters: [{ catch: () => of('recovered') }] }],
    ['a chunk', { through: untilAborted, chunk: { size: 2 } }],
    [
      "a chunk that reads a job's signal",
      { through: (source, context) => untilAborted(source, context.of(context.jobs[0])), chunk: { size: 2 } },
    ],
    [
      'an Observable that catches the abort of a step',
      {
        through: (source, { step }) =>
          from(step.run('poll', (run) => counted(source, run))).pipe(catchError(() => of(0))),
      },
    ],
  ])('an interceptor sees the shutdown instead of the result of %s', async (_, options) => {
    const { seen, interceptors } = observed();
    const { app, ids, events } = await start({ processor, interceptors, ...options });
    await app.close();
    expect([seen, events]).toEqual([['shutdown'], ids.map(() => 'released')]);
  });

  it('an interceptor sees the values before a timeout, and the error once the Observable has cleaned up', async () => {
    const { seen, interceptors } = observed();
    const cleanUp = timer(1).pipe(
      tap(() => seen.push('cleaned up')),
      ignoreElements(),
    );
    const through = (source, context) => concat(of(1, 2), untilAborted(source, context), of(3, 4), cleanUp);
    const { ids, reaches } = await start({ processor: { ...processor, timeoutMs: 100 }, interceptors, through });
    await reaches(ids[0], 'dead');
    expect(seen).toEqual([1, 2, 'cleaned up', 'timeout']);
  });

  it('a filter without an interceptor sees the abort', async () => {
    const filter = { catch: vi.fn() };
    await (await start({ processor, filters: [filter], through: counted })).app.close();
    expect(filter.catch.mock.calls).toMatchObject([[{ reason: 'shutdown' }, {}]]);
  });

  it.each([
    ['the option is off', { processor: { discardAbortedResults: false }, through: counted }],
    ['the signal was not read', { through: (source, context) => counted(source, { signal: signalOf(context) }) }],
  ])('an interceptor sees a late result that counts because %s', async (_, options) => {
    const { seen, interceptors } = observed();
    const { app, events } = await start({ processor, interceptors, ...options });
    await app.close();
    expect([seen, events]).toEqual([[0, 'commit'], []]);
  });

  it('an interceptor sees the abort of an isolated handler, and a filter cannot complete its job', async () => {
    const { seen, interceptors } = observed();
    const file = new URL('../../../core/test/isolation/handlers/aborted-results.mjs', import.meta.url);
    @UseInterceptors(...interceptors)
    @UseFilters({ catch: () => 'recovered' })
    @Processor('polls', { ...processor, isolation: 'thread', file, names: ['handler'] })
    class Isolated {
      @OnJobEvent('released')
      onReleased() {
        seen.push('released');
      }
    }
    const imports = [HoldfastModule.registerQueue({ name: 'polls' })];
    const { app } = await startApp({ imports, providers: [Isolated] }, { graceMs: 0 });
    const folder = temporaryDirectory();
    await app.get(getQueueToken('polls')).enqueue('handler', folder);
    await expect.poll(() => existsSync(join(folder, 'started'))).toBe(true);
    await app.close();
    expect(seen).toEqual(['shutdown', 'released']);
  });
});
