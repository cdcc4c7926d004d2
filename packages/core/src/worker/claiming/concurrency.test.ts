import type { ClaimRequest } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { Queue } from '../../producer/queue.js';
import type { Job } from '../handlers/handler.js';
import { RETIRE, Worker } from '../worker.js';
import type { WorkerOptions } from '../worker-options.js';

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
let running: { name: string; finish: () => void }[];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('media', { store });
  running = [];
});

const handler = ({ name }: Job) => new Promise<void>((finish) => running.push({ name, finish }));
const NAMED = { handlers: { t: handler, m: handler } };

function create(options: Partial<WorkerOptions>): Worker {
  const worker = new Worker({ store, queue: 'media', name: 'tester', clock, graceMs: 0, ...options });
  onTestFinished(async () => void (await Promise.all([worker.close(), clock.advance(3000)])));
  return worker;
}

async function start(options: Partial<WorkerOptions>): Promise<Worker> {
  const worker = create(options).start();
  await settled();
  return worker;
}

/** Enqueues a job for each letter. */
async function add(names: string, priority = 0): Promise<void> {
  await queue.enqueueMany([...names].map((name) => ({ name, payload: 0, priority })));
  await settled();
}

async function finish(name: string): Promise<void> {
  const index = running.findIndex((job) => job.name === name);
  running.splice(index, 1)[0]!.finish();
  await settled();
}

/** The names of the running jobs, after checking that no other job is leased. */
async function runningNames(): Promise<string> {
  expect(await store.leases(100)).toHaveLength(running.length);
  const names = running.map(({ name }) => name);
  return names.sort().join('');
}

describe.each([
  ['named handlers', NAMED],
  ['a handler for all names', { handler }],
])('concurrencyByName with %s', (_, handlers) => {
  const options = { ...handlers, concurrency: 5, concurrencyByName: { t: 2 } };

  it('limits the name, and lets the jobs behind its backlog use the other slots', async () => {
    await add('ttttttmmmmm');
    await start(options);
    expect(await runningNames()).toBe('mmmtt');
    await finish('m');
    await finish('t');
    expect(await runningNames()).toBe('mmmtt');
    expect((await store.metrics()).totals.claimed).toBe(7);
  });

  it('gives the slots of an idle name to the others', async () => {
    await start(options);
    await add('tt');
    await finish('t');
    await finish('t');
    await add('mmmmmm');
    expect(await runningNames()).toBe('mmmmm');
  });

  it('starts a job of a name that was full while the worker is waiting for other names', async () => {
    await start(options);
    await add('tt');
    await finish('t');
    await add('ttt');
    expect(await runningNames()).toBe('tt');
    await add('m');
    expect(await runningNames()).toBe('mtt');
  });

  it('gives a free slot to the job with the best priority, whatever its name', async () => {
    await start(options);
    await add('mmmmm');
    await add('t', 2);
    await add('m', 1);
    await add('m', 3);
    await finish('m');
    expect(await runningNames()).toBe('mmmmm');
    await finish('m');
    expect(await runningNames()).toBe('mmmmt');
  });

  it('counts the handlers of a retired worker', async () => {
    const retired = await start(options);
    await add('tttt');
    const successor = create(options);
    void retired[RETIRE](successor);
    successor.start();
    await settled();
    expect(await runningNames()).toBe('tt');
    await finish('t');
    expect(await runningNames()).toBe('tt');
  });
});

it('claims the backlog of another name in large steps', async () => {
  const limits: number[] = [];
  const claim = (request: ClaimRequest) => limits.push(request.limit) && store.claim(request);
  await add('m'.repeat(50));
  await start({ ...NAMED, store: storeView(store, { claim } as never), concurrency: 50, concurrencyByName: { t: 1 } });
  expect(limits).toEqual([1, 49]);
});

it('does not make other names wait for a backlog whose handler never yields', async () => {
  const started: string[] = [];
  await add(`${'t'.repeat(20)}m`);
  await start({ handler: ({ name }) => void started.push(name), concurrencyByName: { t: 1 } });
  expect(started.indexOf('m')).toBeLessThan(3);
});

it.each([
  [{ t: 0 }, 'concurrencyByName.t must be'],
  [{ x: 1 }, 'that job name has no handler'],
])('rejects the concurrencyByName %j', (concurrencyByName, message) => {
  expect(() => create({ ...NAMED, concurrencyByName })).toThrow(message);
});

describe('a change of concurrency', () => {
  it('starts more jobs at once', async () => {
    const worker = await start({ handler, concurrency: 1 });
    await add('mmmm');
    worker.concurrency = 3;
    await settled();
    expect([await runningNames(), worker.concurrency]).toEqual(['mmm', 3]);
  });

  it('lets running jobs finish, and also applies to the claim that is waiting', async () => {
    const worker = await start({ handler, concurrency: 5 });
    await add('mm');
    worker.concurrency = 1;
    await add('ttt');
    await finish('m');
    expect(await runningNames()).toBe('m');
    await finish('m');
    expect(await runningNames()).toBe('t');
    expect(await store.workers()).toMatchObject([{ busy: 1, free: 0 }]);
  });

  it('pauses only this worker at 0, and lets its handlers finish', async () => {
    const worker = await start({ handler });
    await add('t');
    worker.concurrency = 0;
    await add('mmm');
    await finish('t');
    expect(await queue.counts()).toMatchObject({ completed: 1, leased: 0, ready: 3 });
    await start({ handler, name: 'other', concurrency: 1 });
    expect([worker.running, running.length]).toEqual([0, 1]);
    worker.concurrency = 5;
    await settled();
    expect(worker.running).toBe(2);
  });

  it('starts no further job of a claim once a handler has paused it', async () => {
    await add('mmm');
    const worker: Worker = create({ handler: () => void Object.assign(worker, { concurrency: 0 }) }).start();
    await settled();
    expect(await queue.counts()).toMatchObject({ completed: 1, ready: 2 });
  });

  it('returns the jobs of a waiting chunk at 0', async () => {
    const worker = await start({ chunks: { m: { size: 5, waitMs: 1000, handler: () => {} } } });
    await add('mm');
    worker.concurrency = 0;
    await clock.advance(2000);
    expect(await queue.counts()).toMatchObject({ ready: 2 });
    worker.concurrency = 1;
    await clock.advance(2000);
    expect(await queue.counts()).toMatchObject({ completed: 2 });
  });

  it.each([-1, 1.5, 1001, '2'])('rejects %j, and keeps the value', async (concurrency) => {
    const worker = await start({ handler });
    expect(() => Object.assign(worker, { concurrency })).toThrow('concurrency must be');
    expect(worker.concurrency).toBe(10);
  });
});
