import type { JobStore } from '@holdfast/contract';
import { InvalidArgumentError, StoreClosedError, StoreFailedError, UnrecoverableError } from '@holdfast/contract';
import { settled, VirtualClock } from '@holdfast/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { StoreHarness } from '../../../test/queue/store-harness.js';
import { Queue } from '../producer/queue.js';
import type { Handler } from './handler.js';
import { Worker } from './worker.js';
import type { WorkerEvents } from './worker-events.js';
import type { WorkerOptions } from './worker-options.js';

let clock: VirtualClock;
let harness: StoreHarness;
let store: JobStore;
let queue: Queue;
let reported: [keyof WorkerEvents, string | undefined][];

beforeEach(() => {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
  queue = new Queue('mail', { store });
  reported = [];
});

function startWorker(handlers: Record<string, Handler>, options: Partial<WorkerOptions> = {}): Worker {
  const worker = new Worker({ store, queue: 'mail', handlers, name: 'tester', clock, ...options });
  const names: (keyof WorkerEvents)[] = ['completed', 'failed', 'dead', 'released', 'leaseLost', 'stale', 'error'];
  for (const name of names) worker.on(name, (event) => reported.push([name, event.job?.id]));
  return worker.start();
}

/** Provides a handler that waits until the test calls `open`. */
class Gate {
  readonly entered: string[] = [];
  #open: (() => void)[] = [];

  readonly handler: Handler = (job) => {
    this.entered.push(job.id);
    return new Promise<void>((resolve) => this.#open.push(resolve));
  };

  open(count = this.#open.length): void {
    for (const open of this.#open.splice(0, count)) open();
  }
}

function enqueueMany(count: number, name = 'send'): Promise<unknown> {
  return queue.enqueueMany(Array.from({ length: count }, (_, index) => ({ name, payload: { index } })));
}

describe('a job', () => {
  it('reaches its handler with payload and context, and completes with the return value', async () => {
    const seen: unknown[] = [];
    startWorker({
      send: (job, context) => {
        seen.push(job, context.token, context.attempt, context.worker, context.signal.aborted);
        return { sent: true };
      },
    });
    const { id } = await queue.enqueue('send', { to: 'ada' }, { priority: 2 });
    await settled();
    const facts = {
      id,
      queue: 'mail',
      name: 'send',
      priority: 2,
      attempt: 1,
      maxAttempts: 5,
      enqueuedAtMs: clock.now(),
    };
    const { token } = harness.callsTo('ack')[0]![0][0]!;
    expect(seen).toEqual([{ ...facts, payload: { to: 'ada' } }, token, 1, 'tester', false]);
    expect(await queue.job(id)).toMatchObject({ state: 'completed', result: { sent: true } });
    expect(reported).toEqual([['completed', id]]);
  });

  it('is retried after an error, and is dead after the last attempt', async () => {
    startWorker({ send: () => Promise.reject(new TypeError('no route')) });
    const backoff = { kind: 'fixed', baseMs: 1000, maxMs: 1000, jitter: 'none' } as const;
    const { id } = await queue.enqueue('send', null, { maxAttempts: 3, backoff });
    await clock.advance(2000);
    expect(reported).toEqual([
      ['failed', id],
      ['failed', id],
      ['dead', id],
    ]);
    expect(await harness.job(0)).toMatchObject({ state: 'dead', attempts: 3 });
    expect((await harness.job(0)).attemptLog[0]?.error).toMatchObject({ class: 'TypeError', message: 'no route' });
  });

  it.each([
    ['throws UnrecoverableError', '{}', () => Promise.reject(new UnrecoverableError('gone'))],
    ['has a payload that cannot be decoded', 'not JSON', () => undefined],
  ])('is dead without retries when it %s', async (_, payload, handler) => {
    startWorker({ send: handler });
    await store.enqueue([{ queue: 'mail', name: 'send', payload }]);
    await settled();
    expect(await harness.job(0)).toMatchObject({ state: 'dead', attempts: 1 });
    expect(reported).toEqual([['dead', await harness.id(0)]]);
  });

  it.each([
    ['is not JSON', new Map()],
    ['is too big', 'x'.repeat(300_000)],
  ])('completes without its result and emits an error when the result %s', async (_, result) => {
    startWorker({ send: () => result });
    await queue.enqueue('send', null);
    await settled();
    expect(await harness.job(0)).toMatchObject({ state: 'completed' });
    expect((await harness.job(0)).result).toBeUndefined();
    expect(reported.map(([name]) => name)).toEqual(['error', 'completed']);
  });
});

describe('claiming', () => {
  it('fills all free slots in one call, and refills a slot as soon as it is free', async () => {
    const gate = new Gate();
    const worker = startWorker({ send: gate.handler }, { concurrency: 3 });
    await enqueueMany(5);
    await settled();
    expect(gate.entered).toHaveLength(3);
    expect(worker.running).toBe(3);
    gate.open(1);
    await settled();
    expect(gate.entered).toHaveLength(4);
    gate.open();
    await settled();
    expect(gate.entered).toHaveLength(5);
    expect(harness.batchSizes('claim').slice(0, 3)).toEqual([3, 1, 3]);
  });

  it('acks jobs that finish together in one call', async () => {
    const gate = new Gate();
    startWorker({ send: gate.handler }, { concurrency: 50 });
    await enqueueMany(50);
    await settled();
    gate.open();
    await settled();
    expect(harness.batchSizes('ack')).toEqual([50]);
  });

  it('batches the acks that accumulate while a call is pending', async () => {
    const firstAck = harness.hold('ack', { times: 1 });
    const gate = new Gate();
    startWorker({ send: gate.handler }, { concurrency: 6 });
    await enqueueMany(6);
    await settled();
    gate.open(1);
    await settled();
    for (let count = 0; count < 5; count++) {
      gate.open(1);
      await settled();
    }
    expect(harness.batchSizes('ack')).toEqual([1]);
    firstAck.release();
    await settled();
    expect(harness.batchSizes('ack')).toEqual([1, 5]);
  });

  it('stops when unconfirmed acks reach twice the concurrency', async () => {
    harness.hold('ack');
    let handled = 0;
    startWorker({ send: () => void handled++ }, { concurrency: 3 });
    await enqueueMany(20);
    await clock.advance(1000);
    expect(handled).toBe(6);
  });

  it('leaves jobs with other names for other workers', async () => {
    startWorker({ send: () => undefined });
    await queue.enqueue('fax', null);
    await queue.enqueue('send', null);
    await settled();
    expect(await harness.states()).toEqual(['ready', 'completed']);
  });

  it('claims every name when it has a fallback handler, but prefers a named handler', async () => {
    const seen: string[] = [];
    startWorker({ send: () => seen.push('by name') }, { handler: ({ name }: { name: string }) => seen.push(name) });
    await queue.enqueue('fax', null);
    await queue.enqueue('send', null);
    await settled();
    expect(seen).toEqual(['fax', 'by name']);
  });

  it('long-polls when idle, with one call every five minutes', async () => {
    startWorker({ send: () => undefined });
    await clock.advance(3_600_000);
    expect(harness.batchSizes('claim')).toHaveLength(13);
  });

  it('backs off when a store returns no jobs without waiting', async () => {
    harness.override('claim', async () => []);
    startWorker({ send: () => undefined });
    await clock.advance(60_000);
    expect(harness.batchSizes('claim').length).toBeLessThan(25);
    expect(harness.batchSizes('claim').length).toBeGreaterThan(10);
  });
});

describe('a failing store', () => {
  it('is retried with backoff until it recovers', async () => {
    const outage = harness.fail('claim', new StoreFailedError('rejected', 'The disk is gone.'));
    clock.setTimer(60_000, outage.remove);
    startWorker({ send: () => undefined });
    await queue.enqueue('send', null);
    await clock.advance(59_000);
    const failed = reported.filter(([name]) => name === 'error').length;
    expect(failed).toBeGreaterThan(10);
    expect(failed).toBeLessThan(20);
    await clock.advance(6_000);
    expect((await harness.job(0)).state).toBe('completed');
  });

  it('stops the worker when it is closed, with one error event', async () => {
    harness.fail('claim', new StoreClosedError());
    startWorker({ send: () => undefined });
    await clock.advance(60_000);
    expect(reported).toEqual([['error', undefined]]);
    expect(harness.batchSizes('claim')).toHaveLength(1);
  });

  it('receives the acks again after it recovers', async () => {
    harness.fail('ack', new StoreFailedError('unknown', 'The engine ended.'), { times: 2 });
    startWorker({ send: () => 'done' });
    await enqueueMany(3);
    await clock.advance(400);
    expect(harness.batchSizes('ack')).toEqual([3, 3, 3]);
    expect(await harness.states()).toEqual(['completed', 'completed', 'completed']);
    expect(reported.map(([name]) => name)).toEqual(['error', 'error', 'completed', 'completed', 'completed']);
  });

  it('that rejects an ack is not retried, and the worker reports the error and continues', async () => {
    harness.fail('ack', new InvalidArgumentError('token', 'x', 'a token'), { times: 1 });
    startWorker({ send: () => undefined }, { concurrency: 1 });
    await queue.enqueue('send', null);
    await clock.advance(1000);
    await queue.enqueue('send', null);
    await clock.advance(1000);
    expect(harness.batchSizes('ack')).toEqual([1, 1]);
    expect(reported).toEqual([
      ['error', await harness.id(0)],
      ['completed', await harness.id(1)],
    ]);
  });

  it('that lost its leases causes a stale event, and the job runs again', async () => {
    const loseLeases = async () => {
      await harness.endLeases('ready');
      throw new StoreFailedError('unknown', 'The engine ended.');
    };
    harness.override('ack', loseLeases, { times: 1 });
    const gate = new Gate();
    startWorker({ send: gate.handler }, { concurrency: 1 });
    await queue.enqueue('send', null);
    await settled();
    gate.open();
    await clock.advance(150);
    expect(reported).toContainEqual(['stale', await harness.id(0)]);
    expect(gate.entered).toEqual([await harness.id(0), await harness.id(0)]);
  });
});

describe('leases', () => {
  it('are renewed in one call every third of leaseMs, however long the handler runs', async () => {
    const gate = new Gate();
    startWorker({ send: gate.handler }, { leaseMs: 3000 });
    await enqueueMany(4);
    await clock.advance(30_000);
    expect(harness.batchSizes('extend')).toEqual(Array(30).fill(4));
    gate.open();
    await settled();
    expect(reported.map(([name]) => name)).toEqual(Array(4).fill('completed'));
  });

  it('are not renewed after the job is settled, and an idle worker has no timer', async () => {
    harness.override('claim', (proceed, request) => proceed({ ...request, waitMs: 0 }));
    const worker = startWorker({ send: () => undefined }, { leaseMs: 3000 });
    await queue.enqueue('send', null);
    await clock.advance(30_000);
    expect((await harness.job(0)).state).toBe('completed');
    expect(harness.batchSizes('extend')).toEqual([]);
    await worker.close();
    expect(harness.timers).toBe(0);
  });

  it('have only one pending renewal, even if it hangs', async () => {
    harness.hold('extend');
    startWorker({ send: new Gate().handler }, { leaseMs: 3000 });
    await queue.enqueue('send', null);
    await clock.advance(30_000);
    expect(harness.batchSizes('extend')).toEqual([1]);
  });

  it.each([
    { order: 'before', endsAtMs: 610_000 },
    { order: 'after', endsAtMs: 600_000 },
  ])(
    'keep the length that a handler asked for when a renewal that began $order its call is written last',
    async ({ order, endsAtMs }) => {
      const extensions = harness.hold('extend');
      let ask = () => {};
      const asking = new Promise<void>((resolve) => (ask = resolve));
      const send: Handler = async (_, { extend }) => {
        await asking;
        await extend(600_000);
        await new Promise(() => {});
      };
      startWorker({ send }, { leaseMs: 30_000 });
      await queue.enqueue('send', null);
      if (order === 'after') ask();
      await clock.advance(10_000);
      ask();
      await settled();
      while (extensions.held.length > 0) {
        extensions.held.at(order === 'after' ? 0 : -1)?.release();
        await settled();
      }
      expect(await harness.leaseEndsAtMs()).toBe(endsAtMs);
    },
  );

  it('keep the length that a handler asked for when slow renewals run back to back', async () => {
    harness.delay('extend', 1500, clock);
    let ask = () => {};
    const asking = new Promise<void>((resolve) => (ask = resolve));
    let isExtended = false;
    const send: Handler = async (_, { extend }) => {
      await asking;
      await extend(60_000);
      isExtended = true;
      await new Promise(() => {});
    };
    startWorker({ send }, { leaseMs: 3000 });
    await queue.enqueue('send', null);
    await clock.advance(2000);
    ask();
    await clock.advance(3000);
    expect(isExtended).toBe(true);
    await clock.advance(5000);
    expect(await harness.leaseEndsAtMs()).toBeGreaterThanOrEqual(62_000);
  });

  it.each([
    { asks: [1000], endsAtMs: 3000 },
    { asks: [60_000, 2000, undefined], endsAtMs: 60_000 },
  ])('are not shortened by a handler that asks for $asks ms', async ({ asks, endsAtMs }) => {
    const send: Handler = async (_, { extend }) => {
      for (const leaseMs of asks) await extend(leaseMs);
      await new Promise(() => {});
    };
    startWorker({ send }, { leaseMs: 3000 });
    await queue.enqueue('send', null);
    await settled();
    expect(harness.batchSizes('extend')).toHaveLength(asks.length);
    expect(await harness.leaseEndsAtMs()).toBe(endsAtMs);
  });

  it('are renewed again immediately if a renewal came due during the previous one', async () => {
    const extensions = harness.hold('extend');
    startWorker({ send: new Gate().handler }, { leaseMs: 3000 });
    await queue.enqueue('send', null);
    await clock.advance(2500);
    expect(harness.batchSizes('extend')).toEqual([1]);
    extensions.held[0]?.release();
    await settled();
    expect(harness.batchSizes('extend')).toEqual([1, 1]);
    extensions.held[0]?.release();
    await settled();
    expect(harness.batchSizes('extend')).toEqual([1, 1]);
  });

  it('survive a failed renewal', async () => {
    const gate = new Gate();
    harness.override('extend', (proceed, items) =>
      harness.callsTo('extend').length % 2 === 1
        ? Promise.reject(new StoreFailedError('unknown', 'Gone.'))
        : proceed(items),
    );
    startWorker({ send: gate.handler }, { leaseMs: 3000 });
    await queue.enqueue('send', null);
    await clock.advance(30_000);
    gate.open();
    await settled();
    expect((await harness.job(0)).state).toBe('completed');
    expect(reported.filter(([name]) => name === 'error')).toHaveLength(15);
  });

  it.each([3000, 10_000])('of %i ms are lost when they expire while the store is unreachable', async (leaseMs) => {
    const aborted: unknown[] = [];
    const send: Handler = async (_, { extend, signal }) => {
      await extend(leaseMs);
      harness.fail(['claim', 'extend'], new StoreFailedError('rejected', 'No route.'));
      harness.override('health', () => ({ status: 'failed', reopened: 0 }));
      await new Promise((resolve) => signal.addEventListener('abort', resolve));
      aborted.push(signal.reason.reason, clock.monotonicMs());
    };
    startWorker({ send }, { leaseMs: 3000, concurrency: 1 });
    await queue.enqueue('send', null);
    await clock.advance(30_000);
    expect(aborted).toEqual(['leaseLost', leaseMs]);
    expect(reported).toContainEqual(['leaseLost', await harness.id(0)]);
  });

  it.each([
    { outcome: 'unknown', status: 'failed' },
    { outcome: 'rejected', status: 'open' },
  ] as const)('are kept after $outcome failures while the store is $status', async ({ outcome, status }) => {
    harness.override('health', () => ({ status, reopened: 0 }));
    harness.fail('extend', new StoreFailedError(outcome, 'Locked.'));
    startWorker({ send: new Gate().handler }, { leaseMs: 3000, concurrency: 1 });
    await queue.enqueue('send', null);
    await clock.advance(6000);
    expect(reported.map(([name]) => name)).toEqual(Array(6).fill('error'));
  });

  it('that are lost abort the handler, and its result is not acked', async () => {
    const reasons: unknown[] = [];
    startWorker(
      {
        send: (_, { signal }) =>
          new Promise<void>((resolve) => {
            signal.addEventListener('abort', () => {
              reasons.push(signal.reason.code, signal.reason.reason);
              resolve();
            });
          }),
      },
      { leaseMs: 3000, concurrency: 1 },
    );
    await queue.enqueue('send', null, { maxAttempts: 1 });
    await settled();
    await harness.endLeases('dead');
    await clock.advance(1000);
    expect(reasons).toEqual(['JOB_ABORTED', 'leaseLost']);
    expect(reported).toEqual([['leaseLost', await harness.id(0)]]);
    expect(harness.batchSizes('ack')).toEqual([]);
  });

  it('can be extended by the handler, and renewals do not shorten them', async () => {
    const gate = new Gate();
    startWorker(
      {
        send: async (job, context) => {
          await context.extend(60_000);
          await gate.handler(job, context);
        },
      },
      { leaseMs: 3000 },
    );
    await queue.enqueue('send', null);
    await clock.advance(30_000);
    expect(await harness.leaseEndsAtMs()).toBe(60_000);
    gate.open();
    await settled();
    expect((await harness.job(0)).state).toBe('completed');
  });

  it('that are lost make extend throw, and a signal that is read afterwards is already aborted', async () => {
    const caught: unknown[] = [];
    startWorker({
      send: async (_, context) => {
        await harness.endLeases('dead');
        await context.extend().catch((error: Error) => caught.push(error.message, context.signal.reason === error));
      },
    });
    await queue.enqueue('send', null);
    await settled();
    expect(caught).toEqual([expect.stringContaining('lease was lost'), true]);
    expect(reported).toEqual([['leaseLost', await harness.id(0)]]);
  });
});

describe('events', () => {
  it('are still emitted after a listener throws', async () => {
    const warnings: Error[] = [];
    const onWarning = (warning: Error) => warnings.push(warning);
    process.on('warning', onWarning);
    const worker = startWorker({ send: () => undefined });
    worker.on('completed', () => {
      throw new Error('a listener');
    });
    worker.on('completed', () => Promise.reject(new Error('a slow listener')));
    await enqueueMany(2);
    await settled();
    await settled();
    process.off('warning', onWarning);
    expect(await harness.states()).toEqual(['completed', 'completed']);
    expect(warnings.map(({ message }) => message).sort()).toEqual([
      'a listener',
      'a listener',
      'a slow listener',
      'a slow listener',
    ]);
  });

  it('do not reach a removed listener', async () => {
    const worker = startWorker({ send: () => undefined });
    const completed: string[] = [];
    const stopListening = worker.on('completed', ({ job }) => completed.push(job.id));
    await queue.enqueue('send', null);
    await settled();
    stopListening();
    await queue.enqueue('send', null);
    await settled();
    expect(completed).toEqual([await harness.id(0)]);
  });
});

it.each([
  [{ concurrency: 0 }, 'concurrency'],
  [{ concurrency: 1.5 }, 'concurrency'],
  [{ leaseMs: 99 }, 'leaseMs'],
  [{ leaseMs: null as never }, 'leaseMs'],
  [{ codec: 'json' as never }, 'codec'],
  [{ backoffs: [] as never }, 'backoffs'],
  [{ graceMs: -1 }, 'graceMs'],
  [{ queue: [] }, 'queue'],
  [{ queue: '' }, 'queue'],
  [{ queue: ['mail', 'q'.repeat(101)] }, 'queue'],
  [{ name: '\ud800' }, 'name'],
  [{ handlers: { ['n'.repeat(101)]: () => undefined } }, 'a key of handlers'],
  [{ handlers: {} }, 'handlers'],
  [{ handlers: { send: undefined } as never }, 'handlers.send'],
  [{ handler: null as never }, 'handler'],
])('rejects %o', (options, argument) => {
  const rejected = () => startWorker({ send: () => undefined }, options);
  expect(rejected).toThrow(InvalidArgumentError);
  expect(rejected).toThrow(expect.objectContaining({ argument }));
});

describe('a blocked event loop', () => {
  it.each([
    { stallMs: 1900, blocked: [] },
    { stallMs: 2100, blocked: [1100] },
  ])('for $stallMs ms, with renewals every 1000 ms, is reported as $blocked', async ({ stallMs, blocked }) => {
    const gate = new Gate();
    const worker = startWorker({ send: gate.handler }, { leaseMs: 3000 });
    const seen: WorkerEvents['blocked'][] = [];
    worker.on('blocked', (event) => seen.push(event));
    const { id } = await queue.enqueue('send', null);
    await settled();
    clock.stall(stallMs);
    await clock.advance(0);
    expect(seen).toMatchObject(blocked.map((blockedMs) => ({ blockedMs, job: { id } })));
  });

  it('is reported without a job when several are running', async () => {
    const gate = new Gate();
    const worker = startWorker({ send: gate.handler }, { leaseMs: 3000 });
    const seen: WorkerEvents['blocked'][] = [];
    worker.on('blocked', (event) => seen.push(event));
    await enqueueMany(2);
    await settled();
    clock.stall(5000);
    await clock.advance(0);
    expect(seen).toEqual([{ blockedMs: 4000 }]);
  });
});
