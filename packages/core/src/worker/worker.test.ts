import { InvalidArgumentError, StoreClosedError, StoreFailedError, UnrecoverableError } from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { expectWarnings } from '../../test/expect-warnings.js';
import {
  clock,
  enqueueMany,
  Gate,
  harness,
  queue,
  reported,
  resetFixture,
  startWorker,
  store,
} from '../../test/worker/worker-fixture.js';

beforeEach(resetFixture);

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
      maxAttempts: 20,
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
    expectWarnings('"claims on mail" has failed 3 times in a row: The disk is gone.', '"claims on mail" has recovered');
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

describe('events', () => {
  it('are still emitted after a listener throws', async () => {
    expectWarnings('a listener', 'a listener', 'a slow listener', 'a slow listener');
    const worker = startWorker({ send: () => undefined });
    worker.on('completed', () => {
      throw new Error('a listener');
    });
    worker.on('completed', () => Promise.reject(new Error('a slow listener')));
    await enqueueMany(2);
    await settled();
    await settled();
    expect(await harness.states()).toEqual(['completed', 'completed']);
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
