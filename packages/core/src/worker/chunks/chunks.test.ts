import { CancelJob, type ClaimRequest, RateLimited, Snooze, UnrecoverableError } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { JobOptions } from '../../job-options/job-options.js';
import { Queue } from '../../producer/queue.js';
import { Flows } from '../../producer/start-flows.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import type { ChunkHandler } from '../handlers/handler.js';
import { Worker } from '../worker.js';
import type { WorkerOptions } from '../worker-options.js';

const BY = { actor: 'olga' };
const RETRY = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } } as const;

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
/** The payloads of each call. */
let calls: unknown[][];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('search', { store, defaults: RETRY });
  calls = [];
});

function create(handler: ChunkHandler = () => {}, { size = 3, waitMs = 50, ...options } = {}): Worker {
  const recorded: ChunkHandler = (jobs, context) => {
    calls.push(jobs.map(({ payload }) => payload));
    return handler(jobs, context);
  };
  const chunks = { index: { size, waitMs, handler: recorded } };
  return new Worker({ store, queue: 'search', name: 'tester', clock, graceMs: 0, chunks, ...options });
}

async function start(...args: Parameters<typeof create>): Promise<Worker> {
  const worker = create(...args).start();
  onTestFinished(() => close(worker));
  await settled();
  return worker;
}

async function close(worker: Worker): Promise<void> {
  const closed = worker.close();
  await clock.advance(3000);
  await closed;
}

async function add(payloads: unknown[], options: JobOptions = {}): Promise<string[]> {
  const jobs = await queue.enqueueMany(payloads.map((payload) => ({ name: 'index', payload, ...options })));
  await settled();
  return jobs.map(({ id }) => id);
}

const stored = (ids: string[]) => Promise.all(ids.map(async (id) => (await queue.job(id))!));
const states = async (ids: string[]) => (await stored(ids)).map(({ state }) => state);
const sleep = (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve));
const untilAborted: ChunkHandler = (_, { signal }) =>
  new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

describe('a chunk', () => {
  it('starts when it is full, or when its first job has waited waitMs', async () => {
    await start();
    const ids = await add([1, 2, 3, 4]);
    expect(calls).toEqual([[1, 2, 3]]);
    await clock.advance(49);
    await add([5]);
    expect(calls).toHaveLength(1);
    await clock.advance(1);
    expect(calls[1]).toEqual([4, 5]);
    expect(await states(ids)).toEqual(Array(4).fill('completed'));
  });

  it('with waitMs 0 has all ready jobs, also beside other names', async () => {
    await add([1, 2, 3, 4, 5]);
    await start(undefined, { size: 10, waitMs: 0, concurrency: 1, handlers: { other() {} } });
    expect(calls).toEqual([[1, 2, 3, 4, 5]]);
  });

  it('counts as one call, and no job is leased for a call that cannot start', async () => {
    const worker = await start(() => sleep(1000), { concurrency: 2 });
    await add([1, 2, 3, 4]);
    expect(worker.running).toBe(1);
    await clock.advance(50);
    await add([5, 6, 7]);
    expect([worker.running, (await store.leases(10)).length]).toEqual([2, 4]);
    expect(await store.workers()).toMatchObject([{ busy: 4, free: 2 }]);
    await clock.advance(950);
    expect(calls).toEqual([[1, 2, 3], [4], [5, 6, 7]]);
    // Otherwise the shutdown would interrupt the calls.
    await clock.advance(1000);
  });

  it('includes the jobs that are on their way when it becomes due', async () => {
    const claim = (request: ClaimRequest) => store.claim(request).then((jobs) => sleep(10).then(() => jobs));
    await start(undefined, { concurrency: 1, store: storeView(store, { claim }) });
    await add([1]);
    await clock.advance(55);
    await add([2]);
    await clock.advance(10);
    expect(calls).toEqual([[1, 2]]);
  });

  it('keeps its leases while it waits, and its time limit begins with the call', async () => {
    const worker = await start(() => sleep(900), { waitMs: 60_000, leaseMs: 1000, timeoutMs: 1000 });
    const events: unknown[] = [];
    worker.on('started', () => events.push(clock.monotonicMs()));
    worker.on('completed', ({ durationMs }) => events.push(durationMs));
    const startMs = clock.monotonicMs();
    const ids = await add([1]);
    await clock.advance(61_000);
    expect(events).toEqual([startMs + 60_000, 900]);
    expect(await stored(ids)).toMatchObject([{ state: 'completed', attempts: 1 }]);
  });

  it('has one job of each ordered group, and limits count its jobs', async () => {
    await new Limits(store).declare({ queues: { search: { groups: { ordered: true }, limits: { concurrency: 2 } } } });
    for (const payload of ['a1', 'a2', 'b1', 'b2', 'c1']) await add([payload], { group: payload[0]! });
    await start();
    await clock.advance(150);
    expect(calls).toEqual([['a1', 'b1'], ['c1', 'a2'], ['b2']]);
  });

  it('gives each job its own flow and log', async () => {
    await start(async (jobs, { of, log }) => {
      log('all');
      return jobs.map(async (job) => {
        of(job).log(`${job.payload}`);
        return { [`${job.payload}`]: await of(job).dependencies() };
      });
    });
    const drafts = { first: queue.draft('index', 'a'), last: queue.draft('index', 'b', { after: ['first'] }) };
    const { jobs } = await new Flows({ store, clock }).enqueue(drafts);
    await clock.advance(2000);
    const last = await queue.job(jobs.last!);
    expect(last!.result).toMatchObject({ b: { first: { state: 'completed', result: { a: {} } } } });
    expect((await store.job(jobs.last!))!.attemptLog[0]!.lines!.map(({ text }) => text)).toEqual(['all', 'b']);
  });

  it('never has more leases than one call can renew', async () => {
    let leased = 0;
    const claim = async ({ limit }: { limit: number }) =>
      Array.from({ length: limit }, () => ({ id: `${++leased}`, token: `${leased}`, name: 'index', payload: '0' }));
    const release = async (items: unknown[]) => items.map(() => 'ok');
    await start(untilAborted, { size: 1000, concurrency: 20, store: storeView(store, { claim, release } as never) });
    expect(leased).toBe(9000);
  });
});

describe('the outcomes', () => {
  it.each<[string, ChunkHandler]>([
    ['values', () => ['a', new Error('no'), new UnrecoverableError('never')]],
    ['promises', () => [Promise.resolve('a'), Promise.reject('no'), Promise.resolve(new UnrecoverableError('never'))]],
    ['allSettled', () => Promise.allSettled(['a', Promise.reject('no'), Promise.reject(new UnrecoverableError('x'))])],
    ['a sorted array', (jobs) => jobs.reverse() && [new UnrecoverableError('never'), new Error('no'), 'a']],
  ])('are separate for each job: %s', async (_, handler) => {
    await start(handler);
    const jobs = await stored(await add([1, 2, 3]));
    expect(jobs).toMatchObject([{ state: 'completed', result: 'a' }, { state: 'scheduled' }, { state: 'dead' }]);
  });

  it.each([
    [new Error('down'), 'scheduled', 1],
    [new UnrecoverableError('one address is invalid'), 'scheduled', 1],
    [new CancelJob(), 'scheduled', 1],
    [new Snooze(5000), 'scheduled', 0],
  ])('of a thrown %s are the same, and end no job', async (error, state, attempts) => {
    await start(() => Promise.reject(error));
    expect(await stored(await add([1, 2, 3]))).toMatchObject(Array(3).fill({ state, attempts }));
  });

  it('of RateLimited hold the queue before the next chunk starts', async () => {
    await start(() => (calls.length === 1 ? Promise.reject(new RateLimited(5000)) : undefined), { concurrency: 1 });
    const ids = await add([1, 2, 3, 4, 5, 6]);
    await clock.advance(4999);
    expect(calls).toHaveLength(1);
    await clock.advance(1);
    expect(await stored(ids)).toMatchObject(Array(6).fill({ state: 'completed', attempts: 1 }));
  });

  it('of RateLimited also hold the jobs that wait for the next chunk', async () => {
    await start(() => (calls.length === 1 ? Promise.reject(new RateLimited(5000)) : undefined));
    const ids = await add([1, 2, 3, 4]);
    await clock.advance(4999);
    expect(calls).toHaveLength(1);
    await clock.advance(51);
    expect(await stored(ids)).toMatchObject(Array(4).fill({ state: 'completed', attempts: 1 }));
  });

  it.each([[['a']], [{ rowCount: 3 }]])(
    'are deaths, which repeat nothing, if the handler returns %j',
    async (returned) => {
      await start(() => returned as never);
      const [job] = await stored(await add([1, 2, 3]));
      expect(job).toMatchObject({ state: 'dead', lastError: { message: expect.stringContaining('for each job') } });
    },
  );

  it('are timeouts for all jobs if the handler follows its signal', async () => {
    await start(untilAborted, { timeoutMs: 1000 });
    const ids = await add([1, 2, 3]);
    await clock.advance(1000);
    expect(await stored(ids)).toMatchObject(Array(3).fill({ lastError: { class: 'JobTimeoutError' } }));
  });

  it('include a failure for a job that times out before the handler is called', async () => {
    const validate = (value: unknown) => (value === 'slow' ? sleep(200).then(() => ({ value })) : { value });
    await start(undefined, { schemas: { index: { '~standard': { version: 1, vendor: 'test', validate } } } });
    const ids = await add([1], { timeoutMs: 100 });
    await add(['slow', 3]);
    await clock.advance(200);
    expect(calls).toEqual([['slow', 3]]);
    expect(await stored(ids)).toMatchObject([{ state: 'scheduled', lastError: { class: 'JobTimeoutError' } }]);
  });

  it.each<ChunkHandler>([
    (_, context) => Reflect.get(context, 'step'),
    ([job], { of }) => Reflect.get(of(job!), 'step'),
  ])('are failures if the handler uses steps', async (handler) => {
    await start(handler);
    const [job] = await stored(await add([1, 2, 3]));
    expect(job!.lastError!.message).toContain('run in chunks, so their handler cannot use steps');
  });
});

describe('a hold', () => {
  /** The first three jobs throw `error` after 20 ms, while the others wait in a chunk that is due after 50. */
  async function hold(error: RateLimited, payloads: string[]): Promise<Worker> {
    const handler = () => (calls.length === 1 ? sleep(20).then(() => Promise.reject(error)) : sleep(1000));
    const worker = await start(handler, { concurrency: 2 });
    for (const payload of payloads) await add([payload], { group: payload[0]! });
    await clock.advance(50);
    return worker;
  }

  it('of a group does not delay the waiting jobs of other groups', async () => {
    await hold(new RateLimited(5000), ['a1', 'a2', 'a3', 'a4', 'b1']);
    expect(calls).toEqual([['a1', 'a2', 'a3'], ['b1']]);
  });

  it('of a limiter stops the waiting jobs of all groups', async () => {
    await new Limits(store).declare({ limiters: { api: {} }, queues: { search: { limits: { limiters: ['api'] } } } });
    await hold(new RateLimited(5000, { limiter: 'api' }), ['a1', 'a2', 'a3', 'b1']);
    await clock.advance(4900);
    expect(calls).toEqual([['a1', 'a2', 'a3']]);
    await clock.advance(2000);
    expect(await queue.counts()).toMatchObject({ completed: 4 });
  });

  it('frees the slot of a chunk that it empties', async () => {
    const worker = await hold(new RateLimited(5000), ['a1', 'a2', 'a3', 'a4']);
    await add([1, 2, 3, 4, 5, 6], { group: 'b' });
    expect(worker.running).toBe(2);
  });
});

describe('a bad job', () => {
  const poisoned: ChunkHandler = (jobs) => {
    if (jobs.some(({ payload }) => payload === 'bad')) throw new Error('bad');
  };

  it('with an invalid payload is left out', async () => {
    const validate = async (value: unknown) => (value === 'bad' ? { issues: [{ message: 'bad' }] } : { value });
    await start(undefined, { schemas: { index: { '~standard': { version: 1, vendor: 'test', validate } } } });
    expect(await states(await add([1, 'bad', 3]))).toEqual(['completed', 'dead', 'completed']);
    expect(calls).toEqual([[1, 3]]);
  });

  it.each([1, 2, 10])('dies alone, with a concurrency of %i', async (concurrency) => {
    await start(poisoned, { concurrency });
    const ids = await add([1, 'bad', 3]);
    await clock.advance(2000);
    expect(calls).toEqual([[1, 'bad', 3], [1], ['bad'], [3], ['bad']]);
    expect(await states(ids)).toEqual(['completed', 'dead', 'completed']);
  });

  it('does not keep jobs with unlimited attempts from completing', async () => {
    await start(poisoned);
    const ids = await add([1, 'bad', 3], { maxAttempts: null });
    await clock.advance(19_000);
    expect(await states(ids)).toEqual(['completed', 'scheduled', 'completed']);
  });

  it('that crashes the process cannot use up the last attempts of waiting jobs', async () => {
    const leased: number[] = [];
    const handler: ChunkHandler = async (jobs) => {
      if (jobs[0]!.attempt < 3) throw new Error('down');
      leased.push((await store.leases(100)).length);
    };
    await start(handler, { size: 20, concurrency: 1 });
    const ids = await add(Array(20).fill(0));
    await clock.advance(2000);
    expect(leased).toEqual(Array(20).fill(1));
    // Each job is returned at most once.
    const logs = await Promise.all(ids.map(async (id) => (await store.job(id))!.attemptLog.length));
    expect(Math.max(...logs)).toBeLessThanOrEqual(4);
  });
});

describe('a cancelled job', () => {
  it('leaves a waiting chunk, and frees the slot if it was the only one', async () => {
    await start(undefined, { concurrency: 1, waitMs: 60_000 });
    await store.cancel({ ids: await add([1]) }, BY);
    const [second] = await add([2, 3]);
    await store.cancel({ ids: [second!] }, BY);
    await add([4, 5]);
    expect(calls).toEqual([[3, 4, 5]]);
  });

  it('is left out even if the store does not report the cancellation', async () => {
    await start(undefined, { waitMs: 500, store: storeView(store, { onLeasesCancelled: () => () => {} }) });
    const [first] = await add([1, 2]);
    await store.cancel({ ids: [first!] }, BY);
    await clock.advance(500);
    expect(calls).toEqual([[2]]);
  });

  it('aborts the signal of a running chunk only if it is the last one', async () => {
    let aborted = (): boolean[] => [];
    await start((jobs, context) => {
      aborted = () => [context, ...jobs.map(context.of)].map(({ signal }) => signal.aborted);
      return untilAborted(jobs, context);
    });
    const [first, ...others] = await add([1, 2, 3]);
    await store.cancel({ ids: [first!] }, BY);
    expect(aborted()).toEqual([false, true, false, false]);
    await store.cancel({ ids: others }, BY);
    expect(aborted()).toEqual([true, true, true, true]);
  });
});

describe('a shutdown', () => {
  it('releases waiting jobs at once, and running ones after the grace period', async () => {
    const worker = await start(untilAborted, { graceMs: 1000 });
    const ids = await add([1, 2, 3, 4]);
    const closed = worker.close();
    await settled();
    expect(await states(ids)).toEqual(['leased', 'leased', 'leased', 'ready']);
    await clock.advance(1000);
    await closed;
    expect(await stored(ids)).toMatchObject(Array(4).fill({ state: 'ready', attempts: 0 }));
    expect(calls).toHaveLength(1);
  });
});

it.each<[Partial<WorkerOptions> & { size?: unknown; waitMs?: unknown }, string]>([
  [{ size: 0 }, 'chunks.index.size'],
  [{ size: 1001 }, 'chunks.index.size'],
  [{ waitMs: -1 }, 'chunks.index.waitMs'],
  [{ steps: { maxAttempts: 2 } }, 'cannot use steps'],
  [{ handlers: { index() {} } }, 'also handles that name'],
  [{ chunks: { index: { size: 1 } as never } }, 'chunks.index.handler'],
])('rejects the options %j', (options, message) => {
  expect(() => create(undefined, options as never)).toThrow(message);
});

describe("a wrapper's report of a job's error", () => {
  const reporting = (onJobError, handler) => (jobs, context) => handler(jobs, Object.assign(context, { onJobError }));

  it.each([
    ['a shutdown', close],
    ['a cancellation', (_, ids) => queue.cancel(ids).then(settled)],
  ])('is left out after %s', async (_, abort) => {
    const report = vi.fn(async () => {});
    await abort(await start(reporting(report, untilAborted)), await add([1, 2, 3]));
    expect([calls.length, report.mock.calls]).toEqual([1, []]);
  });

  it('does not make runaways of the jobs that have timed out', async () => {
    const [report, onRunaway] = [vi.fn(() => sleep(200)), vi.fn()];
    (await start(reporting(report, untilAborted), { timeoutMs: 1000 })).on('runaway', onRunaway);
    await add([1, 2, 3]);
    await clock.advance(2000);
    expect([report.mock.calls.length, onRunaway.mock.calls]).toEqual([2, []]);
  });

  it('does not turn the errors of the jobs that wait for it into timeouts', async () => {
    const report = vi.fn(() => sleep(600));
    const handler = (jobs) => jobs.map(() => new UnrecoverableError('bad'));
    await start(reporting(report, handler), { timeoutMs: 1000 });
    const ids = await add([1, 2, 3]);
    await clock.advance(2000);
    expect(await stored(ids)).toMatchObject(Array(3).fill({ state: 'dead', lastError: { message: 'bad' } }));
    expect(report).toHaveBeenCalledTimes(2);
  });
});
