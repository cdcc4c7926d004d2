import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Sweeping } from './sweep.js';
import { Sweeper } from './sweep-scheduler.js';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

/**
 * The scheduler of a process that is not the leader.
 * @param dueInMs the results of successive sweeps; later sweeps find nothing due
 */
function follower(dueInMs: number[]) {
  const looksAtMs: number[] = [];
  const startedAtMs = performance.now();
  const due = async () => {
    looksAtMs.push(Math.round(performance.now() - startedAtMs));
    return dueInMs.shift() ?? Number.POSITIVE_INFINITY;
  };
  // A follower only calls `runDue`.
  const sweeping = { runDue: due } as unknown as Sweeping;
  const sweeper = new Sweeper({ sweepMs: 1000, sweeping, leads: async () => false });
  sweeper.start();
  return { sweeper, looksAtMs };
}

it('sweeps once on a follower when a job that it scheduled is due', async () => {
  const { sweeper, looksAtMs } = follower([]);
  await vi.advanceTimersByTimeAsync(3000);
  expect(looksAtMs).toEqual([]);
  sweeper.request(500);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(looksAtMs).toEqual([3500]);
  await sweeper.stop();
});

it('sweeps again on a follower when the next known job is due', async () => {
  const { sweeper, looksAtMs } = follower([2500]);
  sweeper.request(500);
  await vi.advanceTimersByTimeAsync(600_000);
  expect(looksAtMs).toEqual([500, 3000]);
  await sweeper.stop();
});
