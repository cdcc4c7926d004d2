import { StoreFailedError } from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { expectWarnings } from '../../../test/expect-warnings.js';
import {
  clock,
  enqueueMany,
  Gate,
  harness,
  queue,
  reported,
  resetFixture,
  startWorker,
} from '../../../test/worker/worker-fixture.js';
import type { Handler } from '../handlers/handler.js';
import type { WorkerEvents } from '../worker-events.js';

beforeEach(resetFixture);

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
    expectWarnings(...(status === 'open' ? ['"lease renewal" has failed 3 times in a row: Locked.'] : []));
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
