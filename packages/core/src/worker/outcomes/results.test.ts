import { createRequire } from 'node:module';
import { Snooze as OwnSnooze } from '@holdfast/contract';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import type { PayloadCodec } from '../../codecs/payload-codec.js';
import { Queue } from '../../producer/queue.js';
import type { Handler } from '../handlers/handler.js';
import { Worker } from '../worker.js';
import type { WorkerOptions } from '../worker-options.js';

let clock: VirtualClock;
let store: MemoryStore;
let errors: [string, string][];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  errors = [];
});

function startWorker(handler: Handler<never>, options: Partial<WorkerOptions> = {}): Worker {
  const worker = new Worker({ store, queue: 'mail', name: 'tester', clock, handler, ...options });
  worker.on('error', ({ during, error }) => errors.push([during, String(error)]));
  return worker.start();
}

describe('results', () => {
  it('of jobs that finish together are all stored, even if they exceed the size of one call', async () => {
    const queue = new Queue('mail', { store });
    let open = () => {};
    const opened = new Promise<void>((resolve) => (open = resolve));
    startWorker(() => opened.then(() => 'x'.repeat(200_000)), { concurrency: 100 });
    await queue.enqueueMany(Array.from({ length: 100 }, () => ({ name: 'send', payload: null })));
    await settled();
    open();
    await settled();
    expect(errors).toEqual([]);
    expect(await queue.counts()).toMatchObject({ completed: 100, leased: 0 });
  });

  it('with buffers that are detached now or by the next encoding do not affect other jobs', async () => {
    // Like a WebAssembly codec, whose views are detached when its memory grows.
    let bytes = Uint8Array.of(7);
    const encode = (name: unknown) => {
      const previous = bytes;
      bytes = structuredClone(previous, { transfer: [previous.buffer] });
      return name === 'detached' ? previous : bytes;
    };
    startWorker(({ name }: { name: string }) => name, { codec: { encode, decode: (payload) => payload } });
    const jobs = await store.enqueue(
      ['first', 'detached', 'last'].map((name) => ({ queue: 'mail', name, payload: '' })),
    );
    await settled();
    expect(errors).toEqual([['result', expect.stringContaining('detached')]]);
    const ended = await Promise.all(jobs.map(({ id }) => store.job(id)));
    expect(ended.map((job) => [job?.state, job?.result?.[0]])).toEqual([
      ['completed', 7],
      ['completed', undefined],
      ['completed', 7],
    ]);
  });

  it('that the store would reject are dropped without affecting other jobs in the batch', async () => {
    const plain: PayloadCodec = { encode: (value) => value as string, decode: (payload) => payload };
    const queue = new Queue('mail', { store, codec: plain });
    // A lone surrogate, as `slice` can produce, and a value that is not a payload.
    const results: Record<string, unknown> = { half: '😀'.slice(0, 1), number: 7, whole: '😀' };
    startWorker(({ name }: { name: string }) => results[name], { codec: plain });
    const jobs = await queue.enqueueMany(Object.keys(results).map((name) => ({ name, payload: '' })));
    await settled();
    expect(errors).toEqual([
      ['result', expect.stringContaining('lone surrogate')],
      ['result', expect.stringContaining('result must be a string or a Uint8Array, but received a number')],
    ]);
    const ended = await Promise.all(jobs.map(({ id }) => queue.job(id)));
    expect(ended.map((job) => [job?.state, job?.result])).toEqual([
      ['completed', undefined],
      ['completed', undefined],
      ['completed', '😀'],
    ]);
  });
});

it('acts on the Snooze and the CancelJob of a second copy of the package', async () => {
  // The CommonJS build, which Node itself would not choose.
  const require = createRequire(import.meta.url);
  const { CancelJob, Snooze } = require(require.resolve('@holdfast/contract').replace(/index\.js$/, 'cjs/index.cjs'));
  const queue = new Queue('mail', { store });
  const thrown = [new Snooze(1000), new CancelJob()];
  expect(Object.getPrototypeOf(thrown[0])).not.toBe(OwnSnooze.prototype);
  startWorker(() => Promise.reject(thrown.shift()));
  const { id } = await queue.enqueue('poll', null, { maxAttempts: 1 });
  await settled();
  await clock.advance(2000);
  expect(await queue.job(id)).toMatchObject({ state: 'cancelled' });
});
