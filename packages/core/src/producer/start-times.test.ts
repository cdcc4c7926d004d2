import { InvalidArgumentError, RetryAfter, Snooze } from '@holdfast/contract';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { defaultCodec } from '../codecs/default-codec.js';
import { newRow } from '../outbox/new-row.js';
import { Worker } from '../worker/worker.js';
import { Queue } from './queue.js';

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('mail', { store });
});

describe('a negative delay means now', () => {
  it('in enqueue, enqueueMany and an outbox', async () => {
    expect(await queue.enqueue('send', {}, { delayMs: -3 })).toMatchObject({ state: 'ready' });
    expect(await queue.enqueueMany([{ name: 'send', payload: {}, delayMs: -1e9 }])).toMatchObject([{ state: 'ready' }]);
    expect(newRow(defaultCodec, 'send', {}, { delayMs: -3 })[2]).toBe('{"delayMs":0}');
  });

  it.each([
    ['Snooze', () => new Snooze(-3)],
    ['RetryAfter', () => new RetryAfter(-3)],
    ['a backoff function', () => new Error('busy')],
  ])('in %s', async (_, thrown) => {
    let runs = 0;
    const handler = () => {
      if (runs++ === 0) throw thrown();
    };
    const worker = new Worker({
      store,
      queue: 'mail',
      name: 'w',
      clock,
      handler,
      backoffs: { late: () => -3 },
    }).start();
    const { id } = await queue.enqueue('send', {}, { backoff: { kind: 'named', name: 'late', jitter: 'none' } });
    await settled();
    expect([runs, (await queue.job(id))?.state]).toEqual([2, 'completed']);
    await worker.close();
  });

  it.each([Number.NaN, Number.NEGATIVE_INFINITY, '-3' as never])('but %s is rejected', async (delayMs) => {
    await expect(queue.enqueue('send', {}, { delayMs })).rejects.toMatchObject({ field: 'delayMs' });
    expect(() => new Snooze(delayMs)).toThrow(InvalidArgumentError);
  });
});

describe('runAt', () => {
  it('accepts a Date or epoch milliseconds', async () => {
    const runAtMs = clock.now() + 60_000;
    for (const runAt of [new Date(runAtMs), runAtMs]) {
      const { id } = await queue.enqueue('send', {}, { runAt });
      expect(await queue.job(id)).toMatchObject({ state: 'scheduled', runAtMs });
      expect(newRow(defaultCodec, 'send', {}, { runAt })[2]).toBe(`{"runAtMs":${runAtMs}}`);
    }
  });

  it('in the past means now', async () => {
    expect(await queue.enqueue('send', {}, { runAt: new Date('1960-01-01') })).toMatchObject({ state: 'ready' });
  });

  it.each([
    [{ runAt: new Date('never') }, 'runAt must be a valid Date or epoch milliseconds, but received an invalid Date'],
    [{ runAt: '2030-01-01' as never }, "runAt must be a valid Date or epoch milliseconds, but received '2030-01-01'"],
    [{ runAt: new Date(), delayMs: 1 }, 'runAt cannot be combined with delayMs'],
    [{ runAt: new Date(), runAtMs: 1 }, 'runAt cannot be combined with runAtMs'],
  ])('is rejected in %o', async (options, message) => {
    const jobs = [{}, options].map((more) => ({ name: 'send', payload: {}, ...more }));
    await expect(queue.enqueueMany(jobs)).rejects.toMatchObject({
      index: 1,
      message: expect.stringContaining(message),
    });
    expect(await queue.counts()).toMatchObject({ ready: 0, scheduled: 0 });
  });
});
