import { expect } from 'vitest';
import type { DatabaseTest } from './harness.js';

const DELAY_MS = 300;
const LEASE_MS = 300;
/** The server may be on another machine. A wrong time zone or unit is off by much more. */
const SKEW_MS_MAX = 300_000;

/** The conformance suite replaces the server's clock, so this tests the real one. */
export function exerciseServerClock<Transaction>(databaseTest: DatabaseTest<Transaction>): void {
  databaseTest("a delay and a lease end by the server's clock, and not early", async (harness) => {
    const store = await harness.open({ sweepMs: 50, pollMs: 20 });
    const claim = () => store.claim({ queues: ['mail'], limit: 1, leaseMs: LEASE_MS, waitMs: 20_000, worker: 'one' });
    const backoff = { kind: 'fixed', baseMs: 0 } as const;
    const startMs = Date.now();
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}', delayMs: DELAY_MS, backoff }]);
    const [first] = await claim();
    expect(Date.now() - startMs).toBeGreaterThanOrEqual(DELAY_MS);
    expect(Math.abs(first!.enqueuedAtMs - startMs)).toBeLessThan(SKEW_MS_MAX);
    expect(await claim()).toMatchObject([{ id: first!.id }]);
    expect(Date.now() - startMs).toBeGreaterThanOrEqual(DELAY_MS + LEASE_MS);
  });
}
