import { settled } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { ClientHarness } from './client-harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const MEBIBYTE = [{ ...JOB, payload: 'p'.repeat(1024 * 1024) }];
const REJECTION = { code: 'STORE_FAILED', outcome: 'rejected', message: expect.stringContaining('Await') };

it.each([
  { bound: 'jobs', jobs: new Array<typeof JOB>(10_000).fill(JOB), calls: 100, hasIds: false },
  { bound: 'bytes', jobs: MEBIBYTE, calls: 256, hasIds: false },
  { bound: 'bytes under request ids', jobs: MEBIBYTE, calls: 256, hasIds: true },
])('rejects only enqueues while too many $bound are pending', { timeout: 120_000 }, async ({ jobs, calls, hasIds }) => {
  const harness = new ClientHarness();
  const store = await harness.open();
  const taken = Array.from({ length: calls }, (_, call) =>
    store.enqueue(jobs, hasIds ? { requestId: `request ${call}` } : undefined),
  );
  const beyond = [
    store.enqueue([JOB]),
    store.enqueue([JOB], { requestId: 'late' }),
    store.ack([{ id: 'abcde-1', token: 'x' }]),
  ];
  expect(await Promise.allSettled(beyond)).toMatchObject([
    { reason: REJECTION },
    { reason: REJECTION },
    { status: 'fulfilled' },
  ]);
  await Promise.all(taken);
  expect(harness.engine.enqueued.length).toBe(calls * jobs.length);
  expect(await store.enqueue([JOB])).toHaveLength(1);
});

it('stops counting enqueues that were lost with their engine', { timeout: 120_000 }, async () => {
  const harness = new ClientHarness();
  const store = await harness.open();
  harness.engine.holding = true;
  const lost = Promise.allSettled(Array.from({ length: 256 }, () => store.enqueue(MEBIBYTE)));
  await settled();
  harness.killEngine();
  await lost;
  const next = store.enqueue([JOB]);
  await harness.clock.advance(1000);
  expect(await next).toHaveLength(1);
});
