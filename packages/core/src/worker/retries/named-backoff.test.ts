import { InvalidArgumentError, type JobError, RetryAfter } from '@holdfast/contract';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { Queue } from '../../producer/queue.js';
import type { Handler } from '../handlers/handler.js';
import { Worker } from '../worker.js';
import type { Backoffs } from './named-backoff.js';

const WEBHOOK = { kind: 'named', name: 'webhook', baseMs: 1000, jitter: 'none' } as const;

let clock: VirtualClock;
let store: MemoryStore;
let queue: Queue;
let reported: unknown[];

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  queue = new Queue('mail', { store, defaults: { backoff: WEBHOOK, maxAttempts: null } });
  reported = [];
});

const failing: Handler = () => {
  throw new RangeError('503');
};

/** Runs one attempt and returns the delay before the next. */
async function waitWith(backoffs: Backoffs | undefined, handler = failing, options = {}) {
  const { id } = await queue.enqueue('send', 1, options);
  const worker = new Worker({ store, queue: 'mail', handler, name: 'tester', clock, ...(backoffs && { backoffs }) });
  worker.on('error', ({ error, during }) => reported.push([during, error]));
  worker.start();
  await settled();
  const closed = worker.close();
  await clock.advance(0);
  await closed;
  const { state, runAtMs, updatedAtMs, lastError } = (await queue.job(id))!;
  return { state, waitMs: runAtMs - updatedAtMs, lastError };
}

describe('a named backoff', () => {
  it('is called with the attempt, the error and the job', async () => {
    const calls: unknown[] = [];
    const webhook = (attempt: number, error: unknown, job: { readonly name: string }) => {
      calls.push([attempt, (error as JobError).message, job.name]);
      return 4711.2;
    };
    expect(await waitWith({ webhook })).toMatchObject({ state: 'scheduled', waitMs: 4712 });
    expect(calls).toEqual([[1, '503', 'send']]);
    expect(reported).toEqual([]);
  });

  it('is ignored after RetryAfter and after the last attempt', async () => {
    const handler = () => {
      throw new RetryAfter(5);
    };
    expect(await waitWith({ webhook: () => 4711 }, handler)).toMatchObject({ waitMs: 5 });
    expect(await waitWith({ webhook: () => 4711 }, failing, { maxAttempts: 1 })).toMatchObject({ state: 'dead' });
  });

  it.each<[string, Backoffs | undefined, string]>([
    ['is not registered', undefined, "a name in the worker's `backoffs` option, but received 'webhook'"],
    ['is not among the registered names', { mail: () => 1, toString: () => 2 }, "'mail' or 'toString'"],
    ['is missing from an empty object', {}, "a name in the worker's"],
    ['returns a string', { webhook: () => 'soon' as never }, 'milliseconds from'],
    ['returns NaN', { webhook: () => Number.NaN }, 'milliseconds from 0 to'],
    ['returns Infinity', { webhook: () => Number.POSITIVE_INFINITY }, 'milliseconds from 0 to'],
  ])('that %s causes an error event and falls back to exponential backoff', async (_, backoffs, message) => {
    const { waitMs, lastError } = await waitWith(backoffs);
    expect(waitMs).toBe(1000);
    expect(lastError).toEqual({ class: 'RangeError', message: '503' });
    expect(reported).toEqual([['backoff', expect.any(InvalidArgumentError)]]);
    expect(String(reported)).toContain(message);
  });

  it('that throws causes an error event and falls back to exponential backoff', async () => {
    const broken = new Error('no table');
    const webhook = () => {
      throw broken;
    };
    expect((await waitWith({ webhook })).waitMs).toBe(1000);
    expect(reported).toEqual([['backoff', broken]]);
  });

  it('that is not a function is rejected by the worker', () => {
    const backoffs = { webhook: 5 } as unknown as Backoffs; // deliberately invalid
    expect(() => new Worker({ store, queue: 'mail', handler: failing, name: 'tester', clock, backoffs })).toThrow(
      /backoffs\.webhook must be a function.* received 5/,
    );
  });
});
