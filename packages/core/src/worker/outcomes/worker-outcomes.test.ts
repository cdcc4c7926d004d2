import {
  CancelJob,
  InvalidArgumentError,
  type JobStore,
  JobTimeoutError,
  RetryAfter,
  Snooze,
} from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { StoreHarness } from '../../../test/store-harness.js';
import { Queue } from '../../producer/queue.js';
import type { Handler, JobContext } from '../handlers/handler.js';
import { Worker } from '../worker.js';
import type { WorkerEvents } from '../worker-events.js';
import type { WorkerOptions } from '../worker-options.js';

const EVENTS = ['completed', 'failed', 'dead', 'cancelled', 'released', 'leaseLost', 'stale', 'runaway'] as const;

let clock: VirtualClock;
let harness: StoreHarness;
let store: JobStore;
let queue: Queue;
let reported: [keyof WorkerEvents, unknown][];

beforeEach(() => {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
  queue = new Queue('mail', { store });
  reported = [];
});

function startWorker(handler: Handler, options: Partial<WorkerOptions> = {}): Worker {
  const worker = new Worker({ store, queue: 'mail', handler, name: 'tester', clock, ...options });
  for (const name of [...EVENTS, 'runawayEnded'] as const) {
    worker.on(name, ({ job: _, ...rest }) => reported.push([name, rest]));
  }
  return worker.start();
}

/** A handler that ignores its signal and runs until `end` is called. */
function stuckHandler(): { handler: Handler; context?: JobContext; end: (result?: unknown) => void; starts: number } {
  const stuck: ReturnType<typeof stuckHandler> = {
    starts: 0,
    end: () => {},
    handler: (_, context) => {
      stuck.starts++;
      stuck.context = context;
      return new Promise((resolve) => {
        stuck.end = resolve;
      });
    },
  };
  return stuck;
}

/** A handler that finishes with `how` when its signal is aborted. */
function listening(how: (reason: unknown) => unknown): Handler {
  return (_, { signal }) =>
    new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => {
        try {
          resolve(how(signal.reason));
        } catch (error) {
          reject(error);
        }
      });
    });
}

describe('a handler', () => {
  it('sets its retry delay with RetryAfter', async () => {
    startWorker(() => Promise.reject(new RetryAfter(7000, 'the bank is closed')));
    await queue.enqueue('send', null, { maxAttempts: 2 });
    await clock.advance(6999);
    expect(await harness.job(0)).toMatchObject({ state: 'scheduled', attempts: 1 });
    expect((await harness.job(0)).attemptLog[0]?.error).toMatchObject({
      class: 'RetryAfter',
      message: 'the bank is closed',
    });
    await clock.advance(1);
    expect(await harness.job(0)).toMatchObject({ state: 'dead', attempts: 2 });
    expect(reported.map(([name]) => name)).toEqual(['failed', 'dead']);
  });

  it('snoozes without using an attempt', async () => {
    const attempts: number[] = [];
    startWorker((job) => {
      attempts.push(job.attempt);
      if (attempts.length < 3) throw new Snooze(500);
    });
    await queue.enqueue('send', null, { maxAttempts: 1 });
    await clock.advance(1000);
    expect(attempts).toEqual([1, 1, 1]);
    expect((await harness.job(0)).state).toBe('completed');
    expect(reported.slice(0, 2)).toEqual([
      ['released', { delayMs: 500 }],
      ['released', { delayMs: 500 }],
    ]);
  });

  it('cancels its own job without failing it', async () => {
    startWorker(() => {
      throw new CancelJob('the order was withdrawn');
    });
    await queue.enqueue('send', null);
    await settled();
    expect((await harness.job(0)).state).toBe('cancelled');
    expect((await harness.job(0)).attemptLog[0]?.error).toMatchObject({
      class: 'CancelJob',
      message: 'the order was withdrawn',
    });
    expect(reported).toEqual([['cancelled', { by: 'handler', reason: 'the order was withdrawn' }]]);
  });

  it.each([Number.NaN, Number.POSITIVE_INFINITY, '120', null])(
    'fails normally when it asks for an invalid delay of %s',
    async (given) => {
      const delayMs = given as number; // A value from an HTTP header can have any type.
      startWorker(() => {
        throw new RetryAfter(delayMs);
      });
      await queue.enqueue('send', null);
      await settled();
      expect((await harness.job(0)).attemptLog[0]?.error?.class).toBe(InvalidArgumentError.name);
      expect(() => new Snooze(delayMs)).toThrow(InvalidArgumentError);
    },
  );
});

describe('a time limit', () => {
  const LIMIT = { timeoutMs: 2000, concurrency: 1 };

  it('does not affect a handler that finishes in time', async () => {
    startWorker(() => new Promise((resolve) => clock.setTimer(1999, () => resolve('done'))), LIMIT);
    await queue.enqueue('send', null);
    await clock.advance(5000);
    expect(await harness.job(0)).toMatchObject({ state: 'completed', result: '"done"' });
    expect(reported.map(([name]) => name)).toEqual(['completed']);
  });

  it.each<[string, (reason: unknown) => unknown]>([
    ['rejects with the reason of its signal', (reason) => Promise.reject(reason)],
    ['rejects with an AbortError', () => Promise.reject(new DOMException('stopped', 'AbortError'))],
  ])('fails the attempt as timed out when the handler %s', async (_, how) => {
    startWorker(listening(how), LIMIT);
    await queue.enqueue('send', null, { maxAttempts: 1 });
    await clock.advance(2000);
    expect(await harness.job(0)).toMatchObject({ state: 'dead', attempts: 1 });
    expect((await harness.job(0)).attemptLog[0]?.error).toMatchObject({ class: JobTimeoutError.name });
    const error = expect.any(JobTimeoutError);
    const errorDetails = { origin: 'timeout', endedBy: 'maxAttempts' };
    expect(reported).toEqual([['dead', { durationMs: 2000, error, failure: error, errorDetails }]]);
  });

  it('stores the result of a handler that returns after the abort, with discardAbortedResults: false', async () => {
    startWorker(
      listening((reason) => (reason as { reason: string }).reason),
      { ...LIMIT, discardAbortedResults: false },
    );
    await queue.enqueue('send', null);
    await clock.advance(2000);
    expect(await harness.job(0)).toMatchObject({ state: 'completed', result: '"timeout"' });
  });

  it('frees the slot of a handler that ignores the abort, lists it as a runaway and discards its result', async () => {
    const stuck = stuckHandler();
    const worker = startWorker(stuck.handler, LIMIT);
    await queue.enqueue('send', 1, { maxAttempts: 1 });
    await queue.enqueue('send', 2, { maxAttempts: 1 });
    await clock.advance(2000);
    const [first, endFirst] = [stuck.context, stuck.end];
    expect(first?.signal.reason).toMatchObject({ reason: 'timeout' });
    expect(worker.runaways()).toEqual([]);
    await clock.advance(500);
    expect(await harness.job(0)).toMatchObject({ state: 'dead' });
    expect((await harness.job(0)).attemptLog[0]?.error).toMatchObject({ class: JobTimeoutError.name });
    expect(reported.map(([name]) => name)).toEqual(['runaway', 'dead']);
    expect(stuck.starts).toBe(2);
    expect(worker.running).toBe(1);
    await clock.advance(100);
    expect(worker.runaways()).toMatchObject([{ job: { id: await harness.id(0) }, timeoutMs: 2000, runningMs: 2600 }]);
    await expect(first?.extend()).rejects.toMatchObject({ reason: 'timeout' });
    endFirst('too late');
    await settled();
    expect(await harness.job(0)).toMatchObject({ state: 'dead' });
    expect(reported.at(-1)).toEqual(['runawayEnded', { durationMs: 2600 }]);
    expect(worker.runaways()).toEqual([]);
    expect(harness.batchSizes('ack')).toEqual([]);
  });

  it('of a job overrides that of the worker', async () => {
    startWorker(
      listening((reason) => Promise.reject(reason)),
      LIMIT,
    );
    await queue.enqueue('send', null, { timeoutMs: 700, maxAttempts: 1 });
    await clock.advance(699);
    expect((await harness.job(0)).state).toBe('leased');
    await clock.advance(1);
    expect((await harness.job(0)).state).toBe('dead');
  });

  it('stops the lease renewal of a runaway, and close does not wait for it', async () => {
    const stuck = stuckHandler();
    const worker = startWorker(stuck.handler, { ...LIMIT, leaseMs: 900 });
    await queue.enqueue('send', null, { maxAttempts: 1 });
    await clock.advance(2500);
    const extensions = harness.batchSizes('extend').length;
    expect(extensions).toBeGreaterThan(3);
    await clock.advance(5000);
    expect(harness.batchSizes('extend')).toHaveLength(extensions);
    let closed = false;
    void worker.close().then(() => {
      closed = true;
    });
    await settled();
    expect(closed).toBe(true);
    expect(harness.timers).toBe(0);
    expect(worker.runaways()).toHaveLength(1);
  });

  it.each([0, 1.5, Number.NaN, -5])('of %d is rejected', (timeoutMs) => {
    expect(() => startWorker(() => {}, { timeoutMs })).toThrow(InvalidArgumentError);
  });
});

describe('a job that is cancelled while it runs', () => {
  beforeEach(() => {
    // Drops the store's notification, so that the worker finds out from its next call.
    harness.override('onLeasesCancelled', () => () => {});
  });

  it('is aborted at the next lease renewal, and its result is discarded', async () => {
    const stuck = stuckHandler();
    startWorker(stuck.handler, { leaseMs: 900 });
    await queue.enqueue('send', null);
    await settled();
    await queue.cancel([await harness.id(0)]);
    await clock.advance(300);
    expect(stuck.context?.signal.reason).toMatchObject({ reason: 'cancelled' });
    expect(reported).toEqual([['cancelled', { by: 'operator', actor: 'application' }]]);
    await expect(stuck.context?.extend()).rejects.toMatchObject({ reason: 'cancelled' });
    stuck.end('late');
    await settled();
    expect(harness.batchSizes('ack')).toEqual([]);
    expect(reported).toHaveLength(1);
  });

  it('is reported as cancelled when its handler finishes first', async () => {
    const stuck = stuckHandler();
    startWorker(stuck.handler);
    await queue.enqueue('send', null);
    await settled();
    await queue.cancel([await harness.id(0)]);
    stuck.end('late');
    await settled();
    expect((await harness.job(0)).state).toBe('cancelled');
    expect(reported).toEqual([['cancelled', { by: 'operator', actor: 'application' }]]);
  });
});

it.each([Number.NaN, -1, 'soon', 1n])('rejects close with a grace period of %s, and keeps running', async (graceMs) => {
  const worker = startWorker(() => 'done');
  await expect(worker.close({ graceMs: graceMs as number })).rejects.toThrow(InvalidArgumentError);
  await queue.enqueue('send', null);
  await settled();
  expect((await harness.job(0)).state).toBe('completed');
});
