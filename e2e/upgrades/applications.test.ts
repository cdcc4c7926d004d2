import type { Queue } from '@holdfast/core';
import * as operators from '@holdfast/core/internal/operator';
import { describe, expect, it, vi } from 'vitest';
import { loadRelease, PREVIOUS_RELEASE as release } from './build-release.js';
import { deployment, type Handler, STORES } from './deployment.js';

const RELEASED_APPLICATIONS = [
  { options: {}, maxAttempts: 5 },
  { options: { edition: 2027 }, maxAttempts: 20 },
];
/** The options of every third order, whose first attempt fails. */
const FAILING = { retryForMs: 600_000, backoff: { kind: 'fixed', baseMs: 0 }, headers: { tenant: 'acme' } } as const;
const BUSY_STACK = 'Error: Busy.\n    at charge (/app/pay.js:1:2)';
const PATIENTLY = { timeout: 30_000 };

describe.each(STORES)('on $name', ({ sql }) => {
  it.for(RELEASED_APPLICATIONS)(
    'an application with the options $options is replaced under load, and each step runs once',
    async ({ options, maxAttempts }, { skip }) => {
      const { startReleased, startCurrent } = await deployment(sql, skip);
      const calls: string[] = [];
      const handler: Handler = async ({ payload, attempt }, { step }) => {
        if (payload % 3 === 0 && attempt === 1)
          throw Object.assign(new Error('Busy.'), { stack: BUSY_STACK, status: 503 });
        await step.run('charge', () => void calls.push(`charge ${payload}`));
        await step.receive('pack', { messages: ['packed'], timeoutMs: 600_000 });
        await step.run('ship', () => void calls.push(`ship ${payload}`));
      };
      const orders: { readonly id: string; readonly maxAttempts: number }[] = [];
      const place = (queue: Queue, order: number) =>
        queue.enqueue('fulfil', order, { requestId: `order ${order}`, ...(order % 3 === 0 && FAILING) });
      /** Places orders until the other work has ended. Every second one waits for the upgrade to finish. */
      async function ordering<Result>(queue: Queue, maxAttempts: number, work: Promise<Result>): Promise<Result> {
        let hasEnded = false;
        const ending = work.finally(() => (hasEnded = true));
        for (let count = 0; count < 10 || !hasEnded; count++) {
          const { id } = await place(queue, orders.length);
          if (orders.push({ id, maxAttempts }) % 2 === 0) await queue.send(id, 'packed');
        }
        return ending;
      }

      const old = await startReleased(options, handler);
      await ordering(
        old.queue,
        maxAttempts,
        vi.waitUntil(() => calls.includes('ship 1'), PATIENTLY),
      );
      const upgraded = await ordering(old.queue, maxAttempts, startCurrent({}, handler));
      await ordering(upgraded.queue, 20, Promise.resolve());
      expect(await place(old.queue, orders.length - 1)).toMatchObject({ id: orders.at(-1)!.id });
      await ordering(upgraded.queue, 20, old.close());
      expect(await place(upgraded.queue, 0)).toMatchObject({ id: orders[0]!.id });

      for (const { id } of orders.filter((_, order) => order % 2 === 0)) await upgraded.queue.send(id, 'packed');
      await expect.poll(() => upgraded.queue.counts(), PATIENTLY).toMatchObject({ completed: orders.length });
      expect(calls.toSorted()).toEqual(orders.flatMap((_, order) => [`charge ${order}`, `ship ${order}`]).sort());
      const jobs = await Promise.all(orders.map(({ id }) => upgraded.queue.job(id)));
      // A worker of the current code lifts the built-in limit of a job with `retryForMs` at its first failure.
      const expected = orders.map(({ id, maxAttempts }, order) => ({
        id,
        maxAttempts: order % 3 === 0 && maxAttempts === 20 ? expect.toBeOneOf([20, null]) : maxAttempts,
      }));
      expect(jobs).toMatchObject(expected);
      for (const job of jobs.filter((_, order) => order % 3 === 0)) {
        expect([job!.attempts, job!.retryForMs, job!.headers]).toEqual([2, FAILING.retryForMs, FAILING.headers]);
        expect(job!.attemptLog.flatMap(({ error }) => error ?? [])).toMatchObject([
          { stack: BUSY_STACK, status: 503, failingSinceMs: expect.any(Number) },
        ]);
      }
    },
  );

  it('each version runs the bulk operations that the other has started', async ({ skip }) => {
    const { startReleased, startCurrent } = await deployment(sql, skip);
    const old = await startReleased({}, () => {});
    const upgraded = await startCurrent({}, () => {});
    const released = loadRelease<typeof operators>(release, 'core', 'operator/index.js');
    const versions = [
      () => new released.Operator({ store: old.store, warn: expect.fail }),
      () => new operators.Operator({ store: upgraded.store, warn: expect.fail }),
    ];
    for (const order of [versions, versions.toReversed()]) {
      const [starter, runner] = order.map((create) => create()) as [operators.Operator, operators.Operator];
      await starter.bulkRunner.stop();
      await upgraded.queue.enqueue('fulfil', 0, { delayMs: 3_600_000 });
      // This filter has a namespace of its own, on which both versions must agree.
      const selection = { filter: { upcoming: true } };
      const { plan } = await starter.actions.bulk.plan({ act: { kind: 'remove' }, selection });
      const { id } = await starter.actions.bulk.start(
        plan,
        { actor: 'ada', role: 'admin', reason: 'test' },
        { undoWindowMs: 0 },
      );
      runner.bulkRunner.wake();
      await expect.poll(() => starter.bulkOperations.get(id), PATIENTLY).toMatchObject({ status: 'done', done: 1 });
      await runner.bulkRunner.stop();
    }
    for (const create of versions) expect(await create().bulkOperations.list()).toHaveLength(2);
  });
});
