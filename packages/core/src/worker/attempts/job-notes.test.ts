import { InvalidArgumentError, StoreFailedError } from '@holdfast/contract';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { Queue } from '../../producer/queue.js';
import type { Handler, JobContext } from '../handlers/handler.js';
import { Worker } from '../worker.js';
import { NOTE_EVERY_MS } from './job-notes.js';

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
/** The number of items in each `note` call. */
let calls: number[];
let reported: unknown[];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('mail', { store });
  calls = [];
  reported = [];
  const note = store.note.bind(store);
  store.note = (items) => {
    calls.push(items.length);
    return note(items);
  };
});

function startWorker(handler: Handler): Worker {
  const worker = new Worker({ store, queue: 'mail', handler, name: 'tester', clock, graceMs: 0 });
  worker.on('progress', ({ progress }) => reported.push(progress));
  worker.on('error', ({ error, during }) => reported.push([during, error]));
  return worker.start();
}

/** A handler that exposes its context and runs until the test ends it. */
function held() {
  const contexts: JobContext[] = [];
  const ends: (() => void)[] = [];
  const handler: Handler = (_, context) => {
    contexts.push(context);
    return new Promise<void>((resolve) => ends.push(resolve));
  };
  return { contexts, ends, handler };
}

async function begun(count = 1) {
  const { contexts, ends, handler } = held();
  const jobs = await queue.enqueueMany(Array.from({ length: count }, () => ({ name: 'send', payload: 1 })));
  const worker = startWorker(handler);
  await settled();
  expect(contexts).toHaveLength(count);
  return { worker, contexts, ends, ids: jobs.map(({ id }) => id), context: contexts[0]!, id: jobs[0]!.id };
}

/** Closes the worker, which aborts the running handlers and releases their jobs. */
async function end(worker: Worker) {
  const closed = worker.close();
  await clock.advance(1000);
  await closed;
}

async function attemptOf(id: string) {
  const { progress, lines, droppedLines } = (await queue.job(id))!.attemptLog.at(-1)!;
  return { progress, lines: lines?.map(({ text }) => text), droppedLines };
}

describe('progress and log lines', () => {
  it('share one call among the jobs that end while another call is pending', async () => {
    const { contexts, ends, ids, worker } = await begun(5);
    const pending = Promise.withResolvers<void>();
    const { note } = store;
    store.note = (items) => pending.promise.then(() => note(items));
    for (const [index, context] of contexts.entries()) {
      context.log('done');
      ends[index]!();
      await settled();
    }
    pending.resolve();
    await settled();
    expect(calls).toEqual([1, 4]);
    for (const id of ids) expect(await attemptOf(id)).toMatchObject({ lines: ['done'] });
    await end(worker);
  });

  it('are stored after 250 ms, in one call for all jobs', async () => {
    const { contexts, ids, worker } = await begun(3);
    for (const [index, { progress, log }] of bound(contexts).entries()) {
      progress(0.1);
      progress({ done: index });
      log('first');
      log('second');
    }
    await clock.advance(NOTE_EVERY_MS - 1);
    expect(calls).toEqual([]);
    await clock.advance(1);
    expect(calls).toEqual([3]);
    for (const [index, id] of ids.entries()) {
      expect((await queue.job(id))?.progress).toEqual({ done: index });
      expect((await attemptOf(id)).lines).toEqual(['first', 'second']);
    }
    expect(reported).toEqual([{ done: 0 }, { done: 1 }, { done: 2 }]);
    await clock.advance(10 * NOTE_EVERY_MS);
    expect(calls).toEqual([3]);
    await end(worker);
  });

  it('leave no timer behind', async () => {
    const { contexts, ends, worker } = await begun(2);
    for (const { log } of contexts) log('here');
    ends[0]!();
    await end(worker);
    await store.close();
    expect(clock.timers).toBe(0);
  });

  it('of a cancelled job are not sent after the worker has closed', async () => {
    const { context, ends, id, worker } = await begun();
    context.log('here');
    await store.cancel({ ids: [id] }, { actor: 'olga' });
    await expect(context.extend()).rejects.toMatchObject({ reason: 'cancelled' });
    ends[0]!();
    await settled();
    await worker.close();
    await store.close();
    await clock.advance(NOTE_EVERY_MS);
    expect([calls, reported]).toEqual([[], []]);
  });

  it('cost no call when a handler reports nothing', async () => {
    const { ends, worker } = await begun();
    ends[0]!();
    await settled();
    await end(worker);
    expect(calls).toEqual([]);
  });

  it('are stored before the ack when the handler finishes immediately', async () => {
    const { id } = await queue.enqueue('send', 1);
    const worker = startWorker((_, { log, progress }) => {
      log('only');
      progress(1);
    });
    await settled();
    expect(await queue.job(id)).toMatchObject({ state: 'completed', progress: 1 });
    expect((await attemptOf(id)).lines).toEqual(['only']);
    await end(worker);
  });

  it('are stored when the handler throws or the job is released', async () => {
    const { id } = await queue.enqueue('send', 1);
    const worker = startWorker((_, { log, attempt, signal }) => {
      log(`attempt ${attempt}`);
      if (attempt === 1) throw new Error('no');
      return new Promise((_resolve, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    });
    await settled();
    await clock.advance(3_600_000);
    await end(worker);
    expect((await queue.job(id))?.attemptLog).toMatchObject([
      { outcome: 'failed', lines: [{ text: 'attempt 1' }] },
      { outcome: 'released', lines: [{ text: 'attempt 2' }] },
    ]);
  });

  it('are limited to the last 100 lines, with long lines truncated and dropped ones counted', async () => {
    const { context, id, worker } = await begun();
    for (let line = 0; line < 1000; line++) context.log(`line ${line}`);
    context.log('long '.repeat(1000));
    await clock.advance(NOTE_EVERY_MS);
    const { lines, droppedLines } = await attemptOf(id);
    expect(lines).toHaveLength(100);
    expect(lines?.[0]).toBe('line 901');
    expect(lines?.at(-1)).toHaveLength(1024);
    expect(droppedLines).toBe(901);
    await end(worker);
  });

  it('keep the last valid progress, and the first invalid value is reported', async () => {
    const { context, id, worker } = await begun();
    context.progress(0.5);
    for (const value of [0 / 0, undefined, 'x'.repeat(1023), new Map(), { toJSON: () => JSON.parse('{') }]) {
      context.progress(value);
    }
    await clock.advance(NOTE_EVERY_MS);
    expect(await attemptOf(id)).toEqual({ progress: '0.5' });
    expect(reported).toEqual([['note', expect.any(InvalidArgumentError)], 0.5]);
    await end(worker);
  });

  it('accept dates and NaN inside progress, and any value as a log line', async () => {
    const { context, id, worker } = await begun();
    context.progress({ since: new Date(5), share: 0 / 0 });
    for (const line of [Object.create(null), { rows: 3 }, new RangeError('late')]) context.log(line);
    await clock.advance(NOTE_EVERY_MS);
    expect((await queue.job(id))?.progress).toEqual({ since: new Date(5), share: null });
    expect((await attemptOf(id)).lines).toEqual(['[Object: null prototype] {}', '{"rows":3}', 'RangeError: late']);
    await end(worker);
  });

  it('are ignored after the attempt has ended', async () => {
    const { context, ends, id, worker } = await begun();
    ends[0]!();
    await settled();
    context.log('late');
    context.progress(1);
    await clock.advance(NOTE_EVERY_MS);
    expect(calls).toEqual([]);
    expect(await attemptOf(id)).toEqual({});
    await end(worker);
  });

  it('abort the handler when the store responds that its lease has ended', async () => {
    const { contexts, ids, worker } = await begun(2);
    const [first, second] = contexts as [JobContext, JobContext];
    await store.cancel({ ids: [ids[0]!] }, { actor: 'olga' });
    for (const { log } of bound([first, second])) log('here');
    await clock.advance(NOTE_EVERY_MS);
    expect(first.signal.reason).toMatchObject({ reason: 'cancelled' });
    expect(second.signal.aborted).toBe(false);
    await end(worker);
  });

  it('are dropped with an error event when the store fails, and the job continues', async () => {
    const { context, ends, id, worker } = await begun();
    const failure = new StoreFailedError('unknown', 'gone');
    store.note = () => Promise.reject(failure);
    context.log('lost');
    await clock.advance(NOTE_EVERY_MS);
    expect(reported).toEqual([['note', failure]]);
    ends[0]!();
    await settled();
    expect((await queue.job(id))?.state).toBe('completed');
    await end(worker);
  });
});

/** Destructures the methods, as handlers may. */
function bound(contexts: readonly JobContext[]): Pick<JobContext, 'progress' | 'log'>[] {
  return contexts.map(({ progress, log }) => ({ progress, log }));
}
