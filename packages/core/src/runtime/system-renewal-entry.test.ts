import { EventEmitter } from 'node:events';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import type { RenewalStatus } from './renewal-thread.js';

const LEASE_MS = 6000;
const MODULE_PATH = 'data:text/javascript,export const renewLeases = (renew) => renew();';

const port = Object.assign(new EventEmitter(), { postMessage: (_: RenewalStatus) => {} });
const nowMs = () => Number(process.hrtime.bigint()) / 1e6;

// The entry point runs in the test's thread, where fake timers and mutants apply to it.
beforeAll(async () => {
  vi.doMock('node:worker_threads', () => ({ workerData: port }));
  await import('./system-renewal-entry.js').finally(() => vi.doUnmock('node:worker_threads'));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'hrtime'] });
});
afterEach(() => port.emit('message', { id: 1 }));
afterAll(() => vi.useRealTimers());

/** Sends a worker's last report before its event loop is blocked for `blockMs`. Returns the status after that. */
async function block(blockMs: number, renew: () => void): Promise<RenewalStatus> {
  const atMs = nowMs();
  const times = { atMs, renewedAtMs: atMs, claimingSinceMs: atMs };
  const module = { path: MODULE_PATH, data: renew };
  port.emit('message', { id: 1, report: { module, worker: 'w', leaseMs: LEASE_MS, tokens: [1], ...times } });
  const status = {};
  port.postMessage = (update) => Object.assign(status, update);
  while (vi.getTimerCount() > 0 && nowMs() - atMs < blockMs) {
    vi.advanceTimersToNextTimer();
    // Each renewal imports the store's module.
    await vi.dynamicImportSettled();
  }
  return status;
}

it('renews the leases of a blocked worker for ten times leaseMs, and then gives up', async () => {
  const startMs = nowMs();
  let endsAtMs = startMs + LEASE_MS;
  const status = await block(20 * LEASE_MS, () => {
    if (nowMs() < endsAtMs) endsAtMs = nowMs() + LEASE_MS;
  });
  expect(Math.floor((endsAtMs - startMs) / LEASE_MS)).toBe(10);
  expect(status).toMatchObject({ keptUntilMs: endsAtMs, problem: expect.stringContaining('10 times leaseMs') });
});

it('keeps a lease although two renewals fail', async () => {
  let endsAtMs = nowMs() + LEASE_MS;
  let calls = 0;
  const status = await block(2 * LEASE_MS, () => {
    if (++calls <= 2) throw new Error('Too many connections');
    if (nowMs() < endsAtMs) endsAtMs = nowMs() + LEASE_MS;
  });
  expect(status).toMatchObject({ keptUntilMs: endsAtMs, problem: undefined });
});
