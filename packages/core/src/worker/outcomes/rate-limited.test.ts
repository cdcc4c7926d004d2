import { RateLimited } from '@holdfast/contract';
import { expect, it, onTestFinished } from 'vitest';
import { setUp } from '../../../test/limits/limit-fixture.js';
import { startWorker } from '../../start-worker.js';
import type { WorkerEvents } from '../worker-events.js';

/** Runs the jobs of groups a, a and b one at a time. The first attempt throws `error`. */
async function run(error: RateLimited) {
  const { clock, faults, store, limits, queue } = setUp();
  await limits.declare({ limiters: { crm: {} }, queues: { sync: { limits: { limiters: ['crm'] } } } });
  await queue.enqueueMany(['a1', 'a2', 'b1'].map((name) => ({ name, payload: null, group: name[0]!, maxAttempts: 1 })));
  const starts: string[] = [];
  const released: WorkerEvents['released'][] = [];
  const worker = startWorker({
    ...{ store, clock, queue: 'sync', concurrency: 1 },
    handler: ({ name, group, attempt }) => {
      if (starts.push(`${name} of ${group}, attempt ${attempt} at ${clock.now()}`) === 1) throw error;
    },
  });
  onTestFinished(() => worker.close());
  worker.on('released', (event) => released.push(event));
  await clock.advance(30_000);
  expect(await queue.counts()).toMatchObject({ completed: 3 });
  return { starts: starts.slice(1), released, items: faults.callsTo('release').flatMap(([items]) => items) };
}

it('holds the group with one release, and uses no attempt', async () => {
  const { starts, released, items } = await run(new RateLimited(30_000));
  expect(starts).toEqual(['b1 of b, attempt 1 at 0', 'a1 of a, attempt 1 at 30000', 'a2 of a, attempt 1 at 30000']);
  expect(items).toEqual([{ id: expect.any(String), token: expect.any(String), hold: { forMs: 30_000 } }]);
  expect(released).toMatchObject([{ job: { group: 'a' }, delayMs: 30_000, hold: { forMs: 30_000 } }]);
});

it('holds the limiter that it names', async () => {
  const { starts } = await run(new RateLimited(30_000, { limiter: 'crm' }));
  expect(starts).toEqual(Array(3).fill(expect.stringContaining('attempt 1 at 30000')));
});
