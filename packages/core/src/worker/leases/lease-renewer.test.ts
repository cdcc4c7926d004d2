import { type JobStore, StoreClosedError } from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it } from 'vitest';
import { StoreHarness } from '../../../test/store-harness.js';
import { Queue } from '../../producer/queue.js';
import type { Handler } from '../handlers/handler.js';
import { Worker } from '../worker.js';

const LEASE_MS = 3000;

let clock: VirtualClock;
let harness: StoreHarness;
let store: JobStore;
let errors: unknown[];

beforeEach(() => {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
  errors = [];
});

async function run(handler: Handler): Promise<void> {
  const worker = new Worker({
    store,
    queue: 'mail',
    handler,
    name: 'tester',
    clock,
    leaseMs: LEASE_MS,
    concurrency: 1,
  });
  worker.on('error', ({ error }) => errors.push(error));
  worker.start();
  await new Queue('mail', { store }).enqueue('send', null);
  await settled();
}

/** Runs a handler that waits for its signal. Returns an array that receives the abort reason. */
async function runUntilAborted(leaseMs: number): Promise<string[]> {
  const reasons: string[] = [];
  await run(async (_, { extend, signal }) => {
    await extend(leaseMs);
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    reasons.push(signal.reason.reason);
  });
  return reasons;
}

describe('a lease', () => {
  it('is renewed while the ack is pending', async () => {
    harness.delay('ack', 2 * LEASE_MS, clock);
    await run(() => undefined);
    await clock.advance(3 * LEASE_MS);
    expect(await harness.jobs()).toMatchObject([{ state: 'completed', attempts: 1 }]);
  });

  it('that a handler extended is still detected as lost within one renewal interval', async () => {
    const reasons = await runUntilAborted(3_600_000);
    await harness.endLeases('ready');
    await harness.inner.claim({ queues: ['mail'], limit: 1, leaseMs: LEASE_MS, worker: 'another' });
    await clock.advance(LEASE_MS / 3);
    expect(reasons).toEqual(['leaseLost']);
  });

  it('is lost when the store closes, which is reported once', async () => {
    const reasons = await runUntilAborted(LEASE_MS);
    harness.fail('extend', new StoreClosedError());
    await clock.advance((2 * LEASE_MS) / 3);
    expect(reasons).toEqual(['leaseLost']);
    expect(errors).toEqual([expect.any(StoreClosedError)]);
  });
});
