import { BackgroundTasks, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Sweep } from './sweep.js';
import { SweepScheduler } from './sweep-scheduler.js';
import { SweepStages } from './sweep-stages.js';

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

/**
 * The scheduler of a process that is not the leader.
 * @param dueInMs the results of successive sweeps; later sweeps find nothing due
 */
function follower(dueInMs: number[]) {
  const pollsAtMs: number[] = [];
  const startedAtMs = performance.now();
  const due = async () => {
    pollsAtMs.push(Math.round(performance.now() - startedAtMs));
    return dueInMs.shift() ?? Number.POSITIVE_INFINITY;
  };
  // A follower only calls `runDue`.
  const sweep = { runDue: due } as unknown as Sweep;
  const scheduler = new SweepScheduler({
    sweepMs: 1000,
    sweep,
    retention: { refreshIfStale: async () => {} },
    stages: new SweepStages(new BackgroundTasks()),
    leads: async () => false,
  });
  scheduler.start();
  return { scheduler, pollsAtMs };
}

it('sweeps once on a follower when a job that it scheduled is due', async () => {
  const { scheduler, pollsAtMs } = follower([]);
  await vi.advanceTimersByTimeAsync(3000);
  expect(pollsAtMs).toEqual([]);
  scheduler.request(500);
  await vi.advanceTimersByTimeAsync(4000);
  expect(pollsAtMs).toEqual([3500]);
  await scheduler.stop();
});

it('sweeps every four seconds on a follower, in case the leader is stuck', async () => {
  const { scheduler, pollsAtMs } = follower([100]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(pollsAtMs).toEqual([4005, 8005]);
  await scheduler.stop();
});

it('sweeps again on a follower when the next known job is due', async () => {
  const { scheduler, pollsAtMs } = follower([2500]);
  scheduler.request(500);
  await vi.advanceTimersByTimeAsync(6000);
  expect(pollsAtMs).toEqual([500, 3000]);
  await scheduler.stop();
});
